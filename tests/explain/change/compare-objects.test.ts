import { expect, test } from 'vitest';
import { compareObjects, type Difference } from '../../../src/explain/change/compare-objects.ts';

const listPaths = (differences: readonly Difference[]): string[] =>
  differences.flatMap(({ key, inner }) =>
    inner.length > 0 ? listPaths(inner).map((path) => `${key} ${path}`) : key,
  );

test.each([
  ['containers', [{ name: 'a' }], [{ name: 'b' }, { name: 'a' }], ['b name']],
  ['ports', [{ containerPort: 80 }], [{ containerPort: 80, name: 'web' }], ['80 name']],
  ['tolerations', [{ operator: 'Exists' }], [{ key: 'gpu' }, { operator: 'Exists' }], ['gpu key']],
  ['args', ['-a', '-b'], ['-b'], ['-a']],
  [
    'volumeMounts',
    [{ name: 'data', mountPath: '/a' }],
    [
      { name: 'data', mountPath: '/b' },
      { name: 'data', mountPath: '/a' },
    ],
    ['/b name', '/b mountPath'],
  ],
])('compareObjects matches the items of %s by their merge key', (field, before, after, paths) => {
  expect(listPaths(compareObjects(before, after, field))).toEqual(paths);
});

test('compareObjects reports a reordered list as a whole, and ignores managedFields', () => {
  const differences = compareObjects({ args: ['a', 'b'], managedFields: [1] }, { args: ['b', 'a'] });
  expect(differences).toEqual([{ key: 'args', before: ['a', 'b'], after: ['b', 'a'], inner: [] }]);
});
