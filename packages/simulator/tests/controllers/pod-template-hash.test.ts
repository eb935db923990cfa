/** The hashes in pod-template-hashes.json come from Kubernetes' own `ComputeHash`, with k8s.io/api 0.36.4. */
import { expect, test } from 'vitest';
import { podTemplateHash, revisionHash } from '../../src/controllers/deployment/pod-template-hash.ts';
import hashes from './pod-template-hashes.json' with { type: 'json' };

test.each(hashes)('a template has the hash $hash, as on a real cluster', ({ hash, template }) => {
  expect(podTemplateHash(template as never, undefined)).toBe(hash);
});

test('a collision count changes the hash', () => {
  const [first] = hashes;
  expect(podTemplateHash(first?.template as never, 1)).not.toBe(first?.hash);
});

// The expected value is Go's rand.SafeEncodeString(fmt.Sprint(fnv.New32().Sum32())) for the same input.
test('revisionHash matches Go’s hash for a ControllerRevision', () => {
  expect(revisionHash('{"spec":{}}', 0)).toBe('59c9b4d596');
});
