/** Tests that two objects' lists are compared by their merge keys. */

import { patchSchema } from '@one-pod/simulator/api/patch/patch-schema.ts';
import { expect, test } from 'vitest';
import { findFieldChanges } from '../../../src/explain/change/object-changes.ts';

const spec = patchSchema('', 'Pod').below('spec');
const lists = [
  ...['containers', 'volumes', 'hostAliases', 'topologySpreadConstraints'].map((field) => [
    field,
    spec.mergeKey(field),
  ]),
  ...['env', 'ports', 'volumeMounts', 'volumeDevices'].map((field) => [
    field,
    spec.below('containers').mergeKey(field),
  ]),
] as [string, string][];

test.each(lists)('findFieldChanges matches %s by the API server’s merge key, %s', (field, key) => {
  const [old, added] = ['a', 'b'].map((value) => ({ name: 'same', [key]: value, value }));
  expect(findFieldChanges({ [field]: [old] }, { [field]: [added, old] })).toEqual([
    { path: `${field}[b]`, after: added },
  ]);
});

test('findFieldChanges reports a reordered list as one change', () => {
  const before = [{ name: 'a' }, { name: 'b' }];
  expect(findFieldChanges(before, before.toReversed(), 'initContainers')).toMatchObject([
    { path: 'initContainers' },
  ]);
});
