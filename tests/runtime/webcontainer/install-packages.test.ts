import { builtinModules } from 'node:module';
import { expect, test } from 'vitest';
import { packagesOf } from '../../../src/runtime/webcontainer/install-packages.ts';

test('packagesOf lists each package once, without subpaths', () => {
  const imports = [
    'yaml',
    'yaml/util',
    '@kubernetes/client-node',
    '@kubernetes/client-node/dist/a.js',
    'node:fs',
  ];
  expect(packagesOf(imports)).toEqual(['yaml', '@kubernetes/client-node']);
});

test('packagesOf ignores built-in modules, with or without the node: prefix', () => {
  const builtIns = builtinModules.filter((name) => !name.startsWith('_'));
  expect(packagesOf([...builtIns, 'fs/promises', 'node:test'])).toEqual([]);
});
