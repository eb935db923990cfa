// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are programs
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readSource } from '../../src/runtime/link/link.ts';
import { scanCode } from '../../src/runtime/scan-code.ts';

const scanned = (code: string): string[] =>
  scanCode(code).imports.flatMap(({ path, isType }) => (isType ? [] : path));
const parsed = (code: string): string[] =>
  readSource(code, 'a.ts').imports.flatMap(({ specifier }) => specifier ?? []);

const statements = [
  "import fs from 'node:fs';",
  'import{a}from"a";',
  "import {\r\n  b, // it's ours; really\r\n} from /* 'no' */ 'b';",
  "import type from 'c';",
  "import type, { from } from 'd';",
  "import { type E } from 'e';",
  "export * as f from 'f';",
  "await import (\n'g'\n).then(String);",
  "`${{ a: 1 }.a} ${await import('h')} import 'no'`;",
  "import type { A } from 'no';",
  "import type * as B from 'no';",
  "export type { C } from 'no';",
  "let d: import('no').D, e: typeof import('no');",
  'export type F = 1;',
  "/*\nimport 'no';\n*/",
  "f(); // import('no') {\n",
  '"import(\'no\')";',
  "`\nimport 'no' ${`import 'no'`} \\${import('no')}`;",
  '\'a\\\r\nimport "no"\';',
  "'http://a/*😀';",
  "/[`'/*]import 'no'/.test('');",
  'f(!/"/.test(a), /* a */ /`/);',
  'a! / 2;',
  'a++ / (b) / 2;',
  "Array.from('no'), from('no'), a?.import('no'), $import('no');",
];

test.each(statements)(
  'scanCode finds the same imports as the parser in %j, followed by any statement',
  (first) => {
    for (const second of statements) {
      const code = `\uFEFF${first} ${second}`;
      expect(scanned(code), code).toEqual([first, second].flatMap(parsed));
      expect(scanCode(code).bare).toHaveLength(code.length);
    }
  },
);

test('scanCode finds the same imports as the parser in the book’s programs', { tags: ['slow'] }, () => {
  const files = globSync('content/**/*.ts');
  expect(files).not.toEqual([]);
  for (const file of files) {
    const code = readFileSync(file, 'utf8');
    expect(scanned(code), file).toEqual(parsed(code));
  }
});

test.each(["f('a", 'f(`a', 'f(`${a', 'f(/a', '}}', 'import { a', "import ''"])(
  'scanCode finds the imports around the incomplete line %j',
  (line) => expect(scanned(`import 'a';\n${line}\nimport 'b';`)).toEqual(['a', 'b']),
);

test.each(['if (a) /`/.test(b);', '{} /`/.test(b);', 'typeof /`/;'])(
  'scanCode recognizes the regular expression in %j',
  (line) => expect(scanCode(`${line} f(\`c\`);`).strings).toEqual(['c']),
);

test('scanCode finds the imports around junk that is too slow to parse', { tags: ['slow'] }, () => {
  expect(scanned(`import 'a';\n${'=/['.repeat(20_000)}\nimport 'b';`)).toEqual(['a', 'b']);
});
