/** Tests the sentence that sums up why the API server rejected a request. */
import { expect, test } from 'vitest';
import { describeApiError } from '../../../src/browser/base/words/describe-api-error.ts';

test.each([
  [
    400,
    'Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.image"',
    `The API server can't read the Pod: unknown field "spec.image"`,
  ],
  [
    400,
    'admission webhook "tags.example.com" denied the request: use a tag',
    'tags.example.com rejects the Pod: use a tag',
  ],
  [
    400,
    'Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal number into Go struct field EnvVar.spec.containers.env.value of type string',
    "The API server can't read the Pod: “value” needs text, so add quotes",
  ],
  [
    500,
    'Internal error occurred: json: cannot unmarshal object into Go struct field Container.spec.containers.env of type []v1.EnvVar',
    "The API server can't read the Pod: “env” needs a list",
  ],
  [404, 'pods "web" not found', "There's no Pod named web"],
  [409, 'pods "web" already exists', "There's already a Pod named web"],
])('describeApiError summarizes the %i response “%s”', (status, message, expected) => {
  expect(describeApiError(status, message, { verb: 'create', resource: 'pods' })).toBe(expected);
});
