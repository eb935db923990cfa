/** Tests the sentence that sums up why the API server rejected a request. */
import { expect, test } from 'vitest';
import { describeApiError } from '../../../src/explain/wording/describe-api-error.ts';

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
  ...[
    [
      "expression 'object.spec.containers.all(c, c.resources.limits.memory != '')\n' resulted in error: no such key: limits",
      'no such key: limits',
    ],
    [
      `expression 'variables.memoryLimits.all(m, m != "")' resulted in error: composited variable "memoryLimits" fails to evaluate: no such key: limits`,
      'no such key: limits',
    ],
    [
      'failed expression: object.spec.containers.all(c, has(c.resources.limits) && has(c.ports))',
      'failed expression',
    ],
    [
      'failed expression: object.spec.containers.all(c,\n  has(c.ports))',
      'failed expression: object.spec.containers.all(c, has(c.ports))',
    ],
    [
      `That image isn't allowed, so use one of "registry.example.com, quay.example.com"`,
      "That image isn't allowed",
    ],
  ].map(([reason, expected]): [number, string, string] => [
    422,
    `ValidatingAdmissionPolicy 'limits' with binding 'limits' denied request: ${reason}`,
    `limits rejects the Pod: ${expected}`,
  ]),
  [404, 'pods "web" not found', "There's no Pod named web"],
  [409, 'pods "web" already exists', "There's already a Pod named web"],
])('describeApiError summarizes the %i response “%s”', (status, message, expected) => {
  expect(describeApiError(status, message, { verb: 'create', resource: 'pods' })).toBe(expected);
});
