/** Tests how the engine's modules are grouped into files, based on which programs need them. */
import { expect, test } from 'vitest';
import { type EngineModule, groupModules } from '../../../src/generator/bundles/shared-groups.ts';

const module = (id: string, kB: number, programs: string[], imports: string[] = []): EngineModule => ({
  id,
  bytes: kB * 1000,
  programs,
  imports,
});

test('groupModules groups modules that the same programs need, and leaves out unused ones', () => {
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

test('a small group isn’t merged where it would make programs download imports that they don’t need', () => {
  const modules = [
    module('shell', 90, ['a', 'c']),
    module('get', 50, ['a', 'b']),
    module('exec', 5, ['a'], ['shell']),
  ];
  expect(groupModules(modules)).toEqual([['shell', 'exec'], ['get']]);
});
