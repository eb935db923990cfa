import { globSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { link } from '../../src/runtime/link/link.ts';
import { relink } from '../../src/runtime/link/linked-module.ts';
import { findTypeRanges } from '../../src/runtime/link/types-in-text.ts';
import { linkWithoutTypes, withoutTypes } from '../../src/runtime/link/without-types.ts';

const root = resolve(import.meta.dirname, '../..');

test('withoutTypes replaces types with spaces, and keeps all other code in its position', () => {
  const source = `import { Cluster, type Pod } from '#engine';
const pods = new Map<string, Pod>();
const a: { b: string } = { b: 'x: y' } as const satisfies object; // c: number
class A<T> { private readonly b?: T = undefined!; c(this: A<T>, d: T): asserts d {} }
export type B = {
  c: 1;
};
const { e } = await import('./e.ts');`;
  const types = findTypeRanges(source) as string;
  const { js, imports } = withoutTypes('a.ts', source, types);
  expect(js.replaceAll(/ +/g, ' ').split('\n')).toEqual([
    "import { Cluster, } from '#engine';",
    'const pods = new Map ();',
    "const a = { b: 'x: y' } ; // c: number",
    'class A { b = undefined ; c( d ) {} }',
    ' ',
    ' ',
    ' ',
    "const { e } = await import('./e.ts');",
  ]);
  expect(js).toHaveLength(source.length);
  expect(js.indexOf('undefined')).toBe(source.indexOf('undefined'));
  expect(imports.map(({ kind, specifier }) => [kind, specifier])).toEqual([
    ['static', '#engine'],
    ['dynamic', './e.ts'],
  ]);
});

test('findTypeRanges returns undefined for code that needs the full parser', () => {
  for (const text of [
    'enum A { B }',
    'class A { constructor(private b: 1) {} }',
    'const a: = 1;',
    "import('a' + b)",
  ])
    expect(findTypeRanges(text), text).toBeUndefined();
});

test('every program in the book, and every built-in plugin, can run without the parser', () => {
  const files = globSync(
    ['{content/cells,src/compact}/**/*.ts', 'src/engine/{scheduler,apiserver/admission}/plugins/*.ts'],
    { cwd: root, exclude: ['**/check.ts', '**/near-miss-*'] },
  );
  expect(files.length).toBeGreaterThan(200);
  for (const file of files)
    expect(findTypeRanges(readFileSync(join(root, file), 'utf8')), file).toBeDefined();
});

test('linkWithoutTypes returns the same modules as link, in the same order', () => {
  const files = {
    'cell.ts': "import { b } from './lib/b.ts';\nimport { Cluster } from '#engine';\nlet a: number = b;",
    'lib/b.ts': "export * from '../c.ts';\nexport const b: number = 1;",
    'c.ts': 'export const c = 1;',
  };
  const types = Object.fromEntries(
    Object.entries(files).map(([file, text]) => [file, findTypeRanges(text) ?? '?']),
  );
  const program = { files, entry: 'cell.ts' };
  const parsed = link(program, { engine: { values: ['Cluster'], types: [] } });
  const normalizeSpaces = (js: string) => js.replace(/\s+/g, ' ').replaceAll(' ;', ';').replaceAll(' =', '=');
  const relinked = (modules: typeof parsed) =>
    modules.map((module) => [module.file, normalizeSpaces(relink(module, (target) => `blob:${target}`))]);
  expect(relinked(linkWithoutTypes(program, types))).toEqual(relinked(parsed));
});
