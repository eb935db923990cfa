/** Tests how the engine's modules are grouped into files, based on which programs need them. */
import { expect, test } from 'vitest';
import { type EngineModule, groupModules } from '../../../src/build/bundles/shared-groups.ts';

const module = (id: string, kB: number, programs: string[], imports: string[] = []): EngineModule => ({
  id,
  bytes: kB * 1000,
  programs,
  imports,
});

test('modules that the same programs need share a file, and the others stay by themselves', () => {
  const modules = [
    module('shell', 90, ['a']),
    module('get', 50, ['a', 'b']),
    module('curl', 9, ['a']),
    module('cel', 9, []),
  ];
  expect(groupModules(modules)).toEqual([['get'], ['shell', 'curl']]);
});

test('a small group merges into one that more programs use, unless that adds too much to a download', () => {
  const small = module('label', 5, ['a']);
  expect(groupModules([module('get', 50, ['a', 'b']), small])).toEqual([['get', 'label']]);
  expect(groupModules([module('get', 10, ['a', 'b']), small])).toEqual([['get'], ['label']]);
});

test('a small group doesn’t bring its imports to programs that don’t need them', () => {
  const modules = [
    module('shell', 90, ['a', 'c']),
    module('get', 50, ['a', 'b']),
    module('exec', 5, ['a'], ['shell']),
  ];
  expect(groupModules(modules)).toEqual([['shell', 'exec'], ['get']]);
});
