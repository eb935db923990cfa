import { builtinModules } from 'node:module';
import { expect, test } from 'vitest';
import { packagesOf } from '../../../src/runtime/webcontainer/install-packages.ts';

test('a package is named once, without the file in it', () => {
  const imports = [
    'yaml',
    'yaml/util',
    '@kubernetes/client-node',
    '@kubernetes/client-node/dist/a.js',
    'node:fs',
  ];
  expect(packagesOf(imports)).toEqual(['yaml', '@kubernetes/client-node']);
});

test('Node’s own modules need no package, however they’re written', () => {
  const own = builtinModules.filter((name) => !name.startsWith('_'));
  expect(packagesOf([...own, 'fs/promises', 'node:test'])).toEqual([]);
});
