import { execFileSync } from 'node:child_process';
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { expect, onTestFinished, test } from 'vitest';
import { zipProgram } from '../../src/browser/widgets/cell/download-program.ts';
import { compileForNode } from '../../src/runtime/link/compile-for-node.ts';

test.each([
  ['an enum', 'enum Size {\n  Small,\n  Large,\n}\nexport const one: number = Size.Large;'],
  [
    'a const enum, with CRLF',
    'export const enum Size {\r\n  Large = 1,\r\n}\r\nexport const one = Size.Large;',
  ],
  [
    'a parameter property',
    'class Box {\n  constructor(\n    readonly size: number,\n  ) {}\n}\nexport const one = new Box(1).size;',
  ],
  ['a type in a list of exports', 'interface A {}\nconst one = 1;\nexport { A, one };'],
  ['a cast in angle brackets', 'export const one = <number>(1);'],
  ['an import alias', 'const sizes = { large: 1 };\nimport large = sizes.large;\nexport const one = large;'],
])('a download with %s runs with its start script', (_name, code) => {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-download-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = {
    'main.ts': "import { one } from './one.ts';\nconsole.log(String(one as number));",
    'one.ts': code,
  };
  const zip = zipProgram({ files: compileForNode(files), entry: 'main.ts' });
  for (const [name, bytes] of Object.entries(unzipSync(zip))) writeFileSync(join(folder, name), bytes);
  expect(JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).scripts.start).toBe('node main.mts');
  expect(execFileSync(process.execPath, ['main.mts'], { cwd: folder, encoding: 'utf8' })).toBe('1\n');
  expect(readFileSync(join(folder, 'main.mts'), 'utf8')).toContain('as number');
});

test('files that Node.js can run, files with a syntax error, and YAML stay as they are', () => {
  const paths = globSync(['content/cells/**/*.{ts,yaml}', 'src/compact/**/*.ts']);
  expect(paths.length).toBeGreaterThan(100);
  const files = {
    ...Object.fromEntries(paths.map((path) => [path, readFileSync(path, 'utf8')])),
    'generic.ts': "import { type A, b } from './a.ts';\nconst same = <T>(value: T): T => value; // enum A {}",
    'declared.ts':
      'declare enum A { B }\nabstract class C { private readonly d?: number = 1; abstract e(): void }',
    'broken.ts': 'enum A {',
  };
  const compiled = compileForNode(files);
  expect(Object.entries(files).flatMap(([name, text]) => (compiled[name] === text ? [] : name))).toEqual([]);
});
