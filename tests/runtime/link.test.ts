import { expect, test } from 'vitest';
import { chunkImports, relinkChunk } from '../../src/runtime/built-files.ts';
import { CellException } from '../../src/runtime/errors/errors.ts';
import { link } from '../../src/runtime/link/link.ts';
import { type LinkedModule, originalColumn, relink } from '../../src/runtime/link/linked-module.ts';
import { wrapForSyntaxCheck } from '../../src/runtime/link/module-body.ts';
import { readModule } from '../../src/runtime/link/module-syntax.ts';
import { withSyntaxErrorPlace } from '../../src/runtime/link/syntax-error-in-node.ts';
import { needsNode } from '../../src/runtime/needs-node.ts';

const engine = { values: ['Cluster', 'display'], types: ['ScorePlugin'] };
const linked = (files: Record<string, string>, entry = 'cell.ts') => link({ files, entry }, { engine });

function errorOf(files: Record<string, string>): unknown {
  try {
    linked(files);
  } catch (error) {
    if (error instanceof CellException) return error.cellError;
    throw error;
  }
  return undefined;
}

test.each(['Pod', 'weight', 'Deep', 'ScorePlugin', 'all'])(
  'importing %s from behind `export type *` gets the hint about types',
  (name) => {
    const files = {
      'cell.ts': `import { ${name} } from './a.ts';`,
      'a.ts':
        "export type * from './b.ts';\nexport type * from '#engine';\nexport type * as all from './c.ts';",
      'b.ts': "export interface Pod {}\nexport const weight = 1;\nexport * from './c.ts';",
      'c.ts': "export type Deep = 1;\nexport type * from './b.ts';",
    };
    expect(errorOf(files)).toMatchObject({ hint: `Write \`import { type ${name} } from './a.ts'\`.` });
    expect(errorOf({ ...files, 'cell.ts': `import { type ${name} } from './a.ts';` })).toBeUndefined();
  },
);

test.each([
  'one-pod',
  'one-pod/lib/index.js',
  'one-pod@0.1.0',
  '@one-pod/simulator',
  '@one-pod/simulator/api/object.ts',
])('%s is the engine in every tab and every kind of import', (name) => {
  const files = {
    'cell.ts': `import { Cluster } from './a.ts';\nawait import('${name}');\nawait import(\`${name}\`);`,
    'a.ts': `import { display } from '${name}';\nexport * from '${name}';`,
  };
  expect(needsNode(files)).toBe(false);
  const js = linked(files).map((module) => relink(module, (target) => target));
  expect(js.join().match(/#engine/g)).toHaveLength(4);
  expect(errorOf({ 'cell.ts': `import { dispaly } from '${name}';` })).toMatchObject({
    message: `'${name}' doesn't export \`dispaly\`.`,
  });
});

test('a package whose name only starts like one-pod isn’t the engine', () => {
  expect(needsNode({ 'cell.ts': "import 'one-pod-tools';" })).toBe(true);
});

test('link orders modules after their imports, and preserves line numbers', () => {
  const modules = linked({
    'cell.ts':
      "import type { ScorePlugin } from '#engine';\nimport { b } from './lib/b.ts';\nb satisfies\n  number;\nb;",
    'lib/b.ts': "import { c } from '../c.ts';\nexport const b: number = c;",
    'c.ts': 'export const c = 1;',
    'not-imported.ts': 'nonsense(',
  });
  expect(modules.map(({ file }) => file)).toEqual(['c.ts', 'lib/b.ts', 'cell.ts']);
  expect(modules[2]?.js.split('\n')).toHaveLength(5);
  expect(relink(modules[1] as LinkedModule, (target) => `blob:${target}`)).toBe(
    "import { c } from 'blob:c.ts';\nexport const b = c;",
  );
});

test('a dynamic import of the engine is linked', () => {
  const [module] = linked({ 'cell.ts': "const { Cluster } = await import('#engine');" });
  expect(module && relink(module, () => 'blob:null/1')).toBe(
    'const { Cluster } = await import("blob:null/1");',
  );
});

test('import errors have a message and a source position', () => {
  const cases: [Record<string, string>, unknown][] = [
    [
      { 'cell.ts': "import { Cluster, ScorePlugin as P } from '#engine';" },
      {
        name: 'ImportError',
        message: "ScorePlugin is a type, and types don't exist when the program runs.",
        file: 'cell.ts',
        line: 1,
        column: 19,
        hint: "Write `import { type ScorePlugin } from '#engine'`.",
      },
    ],
    [
      { 'cell.ts': "\nimport { dispaly } from '#engine';" },
      {
        name: 'ImportError',
        message: "'#engine' doesn't export `dispaly`.",
        file: 'cell.ts',
        line: 2,
        column: 10,
        hint: 'Did you mean `display`?',
      },
    ],
    [
      { 'cell.ts': "import { Weight } from './b.ts';", 'b.ts': 'export interface Weight { n: number }' },
      {
        name: 'ImportError',
        message: "Weight is a type, and types don't exist when the program runs.",
        file: 'cell.ts',
        line: 1,
        column: 10,
        hint: "Write `import { type Weight } from './b.ts'`.",
      },
    ],
    [
      { 'cell.ts': "import { b } from './b';", 'b.ts': '' },
      {
        name: 'ImportError',
        message: "Add .ts, as in './b.ts'. An import needs the file's whole name.",
        file: 'cell.ts',
        line: 1,
        column: 20,
      },
    ],
    [
      { 'cell.ts': "import { b } from './c.ts';", 'b.ts': '' },
      {
        name: 'ImportError',
        message:
          "'./c.ts' doesn't exist. You can import '#engine' and the files next to this one. This program has './b.ts'.",
        file: 'cell.ts',
        line: 1,
        column: 20,
      },
    ],
    [
      {
        'cell.ts': "import { b } from './b.ts';\nexport const a = 1;",
        'b.ts': "import { a } from './cell.ts';\nexport const b = 1;",
      },
      {
        name: 'ImportError',
        message: 'These files import each other: cell.ts → b.ts → cell.ts.',
        file: 'b.ts',
        line: 1,
        column: 20,
      },
    ],
    [
      { 'cell.ts': 'const a = 1;\nnamespace Names { export const b = 2; }' },
      {
        name: 'SyntaxError',
        message: "You can't use namespace in a program here. Write the functions and constants without it.",
        file: 'cell.ts',
        line: 2,
        column: 1,
        hint: 'Write an object (`const names = { … }`) or plain functions.',
      },
    ],
  ];
  for (const [files, error] of cases) expect(errorOf(files)).toEqual(error);
});

test('originalColumn maps a column in type-stripped code back to the source', () => {
  const source = 'const f: number = weigh(pod as Pod); throw new RangeError(pod.name as string);';
  const js = 'const f = weigh(pod ); throw new RangeError(pod.name );';
  for (const word of ['const', 'weigh', 'throw', 'RangeError', 'name']) {
    expect(originalColumn(source, js, js.indexOf(word) + 1)).toBe(source.indexOf(word) + 1);
  }
  expect(originalColumn(source, source, 5)).toBe(5);
  expect(originalColumn('a;', 'b', 2)).toBe(3);
});

test('relinkChunk turns static imports into blob URLs, and dynamic imports into loader calls', () => {
  const js =
    'import{a}from"./engine-chunk-A.js";export const cel=()=>import("./engine-cel-B.js").then(x=>x);export{a};';
  expect(relinkChunk(js, 'load', (name) => `blob:${name}`)).toBe(
    'import{a}from"blob:engine-chunk-A.js";export const cel=()=>load("engine-cel-B.js").then(x=>x);export{a};',
  );
  const others =
    "import './engine-a.js';import{b as c}from`./engine-b.js`;const d=()=>import(`./engine-d.js`);";
  expect(relinkChunk(others, 'load', (name) => `blob:${name}`)).toBe(
    'import "blob:engine-a.js";import{b as c}from"blob:engine-b.js";const d=()=>load("engine-d.js");',
  );
  expect(chunkImports(others)).toEqual(['engine-a.js', 'engine-b.js']);
});

test('readModule finds imports and their specifiers, and ignores other uses of the word import', () => {
  const imports: [string, string, string | undefined, string][] = [
    ["import './a.ts';", 'static', './a.ts', "import './a.ts'"],
    ["import * as a from 'a'", 'static', 'a', "import * as a from 'a'"],
    ["x;import a from 'a' with { type: 'json' };", 'static', 'a', "import a from 'a' with { type: 'json' }"],
    ["export { a } from './a.ts';", 'static', './a.ts', "export { a } from './a.ts'"],
    ["export * from './a.ts';", 'static', './a.ts', "export * from './a.ts'"],
    ["f(await import('a'), (1));", 'dynamic', 'a', "import('a')"],
    ["import('a' + b());", 'dynamic', undefined, "import('a' + b())"],
    ['f(import.meta.url)', 'meta', undefined, 'import.meta'],
  ];
  for (const [js, kind, specifier, text] of imports) {
    const [parsedImport] = readModule(js).imports;
    expect([
      parsedImport?.kind,
      parsedImport?.specifier,
      js.slice(parsedImport?.start, parsedImport?.end),
    ]).toEqual([kind, specifier, text]);
    if (specifier === undefined) continue;
    const quoted = kind === 'dynamic' ? `'${specifier}'` : specifier;
    expect(js.slice(parsedImport?.specifierStart, parsedImport?.specifierEnd)).toBe(quoted);
  }
  const none = "a.import.b; ({ import: 1 }); /import 'a'/.test(`import 'b'`); // import 'c'";
  expect(readModule(none).imports).toEqual([]);
});

test('readModule lists the exported names', () => {
  const exports: [string, string[]][] = [
    ['export const a = () => { var x; }, b = [1, 2];const c = 1', ['a', 'b']],
    ['export let a, b\nlet c = 1', ['a', 'b']],
    ['export const { a, b: { c = 1 }, ...d } = {}, [e] = [1]; var f;', ['a', 'c', 'd', 'e']],
    ['export async function* a(b) { let c; }', ['a']],
    ['export class A { b = 1 }', ['A']],
    ["let a, b, d, e; export { a, b as c, d as default, e as 'f g', };", ['a', 'c', 'default', 'f g']],
    ["export * as a from 'a'; export * from 'b';", ['a']],
    ['export default class A {}', ['default']],
  ];
  for (const [js, names] of exports) expect(readModule(js).exports, js).toEqual(names);
});

test('wrapForSyntaxCheck turns a module into a valid script with the same line numbers', () => {
  const js =
    "import {\n a } from 'x';\nexport const b = import.meta.url;\nexport function c() {}\nexport { b as d };\nexport default 1;\nawait a;";
  const { script, prefixLength } = wrapForSyntaxCheck(js);
  expect(() => new Function(script)).not.toThrow();
  expect(script.split('\n')).toHaveLength(js.split('\n').length + 1);
  expect(script.slice(prefixLength).split('\n')[5]).toBe(';var $$value=  1;');
});

test('link rejects a TypeScript namespace in the middle of a line, but ignores one in a string', () => {
  const source = "const a = 'namespace S {';\nconst b = 1; namespace N { export const c = 2; }";
  expect(errorOf({ 'cell.ts': source })).toMatchObject({ name: 'SyntaxError', line: 2 });
});

test('after an edit, link only transforms the file that changed', () => {
  const files = { 'cell.ts': "import { b } from './b.ts';", 'b.ts': 'export const b: number = 1;' };
  const [unchanged] = linked(files);
  const modules = linked({ ...files, 'cell.ts': `${files['cell.ts']} b + 1;` });
  expect(modules[0]).toBe(unchanged);
  expect(modules[1]?.js).toContain('b + 1');
});

test.each([
  ['const b: number = a.;', "Unexpected token ';'"],
  ['let a: string;', "Identifier 'a' has already been declared"],
  ['function f(): void { await a; }', "Cannot use keyword 'await' outside an async function"],
  ['f(a! / 2, 500m);', '500m has a unit, so it has to be a string.'],
])('link reports the line of the mistake in %s', (text, message) => {
  expect(errorOf({ 'cell.ts': `const a = 1;\n${text}` })).toMatchObject({ message, line: 2 });
});

test('withSyntaxErrorPlace finds the line of a syntax error that only Node.js detects', () => {
  const modules = linked({ 'cell.ts': `const a = 1;\nMath.max(${'a,\n'.repeat(70_000)});` });
  const error = { name: 'SyntaxError', message: 'Too many arguments' };
  expect(withSyntaxErrorPlace({ type: 'output', output: { kind: 'error', error } }, modules)).toMatchObject({
    output: { error: { file: 'cell.ts', line: expect.toSatisfy((line: number) => line > 65_000) } },
  });
});

const importingA = (b: string): Record<string, string> => ({
  'cell.ts': "import { A } from './b.ts';",
  'b.ts': b,
  'types.ts': 'export interface A {}\nexport type B = 1;',
  'values.ts': 'export const A = 1;\nexport default 2;',
  'all.ts': "export * from './values.ts';\nexport * from '#engine';",
});

test.each([
  "export type { A } from './types.ts';",
  "\uFEFFexport type {\r\n  B, // b\r\n  A, // a\r\n} from './types.ts';",
  "export { type B as A } from './types.ts';",
  "export * from './types.ts';",
  'interface A {}\nexport { A };',
  'type B = 1; type C = 2; const d = 3; export { B as A, d, C };',
  "import type { A } from './types.ts';\nexport { A };",
])('importing the type of %j as a value suggests `import { type }`', (b) => {
  expect(errorOf(importingA(b))).toMatchObject({ hint: "Write `import { type A } from './b.ts'`." });
});

test.each([
  "export * from './all.ts';",
  "export { Cluster as A } from './all.ts';",
  'interface B {}\nconst A = 1;\nexport { B, A };',
  'interface A {}\nconst A = 1;\nexport { A };',
])('the value of %j can be imported', (b) => {
  expect(errorOf(importingA(b))).toBeUndefined();
});

test.each([
  ["export { default as A } from './all.ts';", "'./all.ts' doesn't export `default`."],
  ["export * as all from './all.ts';", "'./b.ts' doesn't export `A`."],
  ['export { A };', "Export 'A' is not defined"],
  ['@sealed\nexport class A {}', "Decorators aren't supported here."],
  ['export class A {\n  @logged() score(): void {}\n}', "Decorators aren't supported here."],
  ['export class A {\n  constructor(@inject b: number) {}\n}', "Decorators aren't supported here."],
  ['export class A {\n  static accessor b: number = 1;\n}', "The keyword accessor isn't supported here."],
  ['export class A {\n  accessor #b;\n}', "The keyword accessor isn't supported here."],
])('%j is refused with the reason', (b, message) => {
  expect(errorOf(importingA(b))).toMatchObject({ message });
});
