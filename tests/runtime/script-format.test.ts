/** Checks that a module that's converted to a classic script behaves as the original does in Node.js. */
import { globSync, readFileSync } from 'node:fs';
import { createContext, runInContext } from 'node:vm';
import { expect, test } from 'vitest';
import { convertBuiltModule, convertProgramModule } from '../../src/runtime/sandbox/scripts/convert.ts';
import { createScriptLoader } from '../../src/runtime/sandbox/scripts/load-script.ts';

function asScripts(convert: (js: string) => string, library: string, main: string): Promise<unknown> {
  const scope = {
    importScripts(url: string): void {
      runInContext(convert(url === 'blob:lib' ? library : main), scope, url);
    },
  };
  createContext(scope);
  return createScriptLoader(scope, async (name) => name)('blob:main');
}

function asModules(library: string, main: string): Promise<unknown> {
  const url = (js: string): string => `data:text/javascript;base64,${Buffer.from(js).toString('base64')}`;
  // Append `main` as a comment, so that each case gets a different URL and a new instance of the library.
  return import(url(main.replaceAll('blob:lib', url(`${library}\n/* ${main} */`))));
}

const plain = (exports: unknown): unknown => JSON.parse(JSON.stringify(exports));

const counter = 'export let n = 1, m = 5\nexport function add() { n++ }\nexport default 7';

test.each([
  [counter, "import { n, add } from 'blob:lib'; add(); export const got = n;"],
  [counter, "export const got = [seven, as];\nimport seven, {\n  n as as, // why\n} from 'blob:lib'"],
  [counter, "import d, * as all from 'blob:lib'; export const got = [d, Object.keys(all).sort()];"],
  [counter, "export * from 'blob:lib'; export const n = 'own';"],
  [counter, "export * as all from 'blob:lib'; export { default, m as k } from 'blob:lib';"],
  [counter, "import { add } from 'blob:lib'; add(); export const { n } = await import('blob:lib');"],
  [counter, "const a = 1\nimport 'blob:lib'\n[2].pop()\nexport { a, a as 'b c' } // the end"],
  ['export default function f() { return f.name }', "import f from 'blob:lib'; export const got = f();"],
  ['export default async function () { return 1 }', "import f from 'blob:lib'; export default await f();"],
  ['export default class extends Array {}', "import A from 'blob:lib'; export default A.of(1);"],
  [
    'export class A {}\nexport async function* g() {}',
    "import { A, g } from 'blob:lib'; export default [A.name, g.name];",
  ],
  ['', 'export const text = `\nexport default 1\n`, o = { import: 1, export: 2 }, p = o.export;'],
  ['', 'export default [typeof import.meta, typeof (function () { return this })()];\r\n'],
])('converting to scripts preserves the exports: %j, %j', async (library, main) => {
  expect(plain(await asScripts(convertProgramModule, library, main))).toEqual(
    plain(await asModules(library, main)),
  );
});

test('convertBuiltModule handles minified imports and exports', async () => {
  const library = 'var $=1,t=`export{a}`;export{$ as n,t};';
  const main = 'import"blob:lib";import{n as $e,t}from"blob:lib";export{$e as default,t};\n';
  expect(plain(await asScripts(convertBuiltModule, library, main))).toEqual({
    default: 1,
    t: 'export{a}',
  });
});

test('converting a module to a script preserves the line and column in stack traces', async () => {
  const main = "import {\n  n } from 'blob:lib';\nexport const a = new Error(n).stack;";
  expect(JSON.stringify(await asScripts(convertProgramModule, counter, main))).toContain('blob:main:3:18');
});

test('the engine has no `export let` or `export var`, because converted chunks copy their imports', () => {
  const files = globSync('src/{engine,explain}/**/*.ts');
  expect(files.filter((file) => /^export (?:let|var) /m.test(readFileSync(file, 'utf8')))).toEqual([]);
});
