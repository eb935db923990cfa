import { expect, test } from 'vitest';
import { readCardText } from '../../src/generator/programs/card-files.ts';
import { joinFiles } from '../../src/runtime/card-text.ts';
import { parseCard } from '../../src/runtime/parse-card.ts';
import { withImportPaths } from '../../src/runtime/scan-code.ts';

const IMPORT = "import { plugin } from './plugin.ts';";
const others = {
  'plugin.ts': "import './between.ts';",
  'between.ts': "export * from './plugin.ts';",
  'mine.ts': 'export const plugin = {};',
  'a.yaml': '',
  'b.yaml': '',
};

test.each([
  [`\uFEFFimport {\r\n  plugin, // it's ours\r\n} from /* here */ "./plugin.ts"`, 'rule'],
  ['const { plugin } = await import(`./plugin.ts`);', 'rule'],
  ["import { plugin } from './between.ts';", 'rule'],
  [`const url = 'http://a/*'; ${IMPORT} /* */`, 'rule'],
  [`const marks = /[\`'/*]/;\n${IMPORT}\n\`a\` /* */`, 'rule'],
  [`${IMPORT}\nconst half = 'typed`, 'rule'],
  [`// ${IMPORT}`, 'program'],
  [`/*\n${IMPORT}\n*/`, 'program'],
  [`display(\`\n${IMPORT}\`, "${IMPORT}");`, 'program'],
  ["import type { Points } from './plugin.ts';", 'program'],
  ["import './my-plugin.ts'; Array.from('./plugin.ts');", 'program'],
  ["import * as yours from './plugin.ts';\nconst plugin = mine();", 'mixed'],
  ["import * as yours from './plugin.ts';\nimport { plugin } from './mine.ts';", 'mixed'],
  [`${IMPORT}\nconst mine = { name: 'Mine', score: () => 1 };`, 'mixed'],
])('parseCard classifies %j as %s', (first, kind) => {
  expect(parseCard(joinFiles({ first, others }))).toMatchObject({ kind, ruleFile: 'plugin.ts' });
});

test('parseCard classifies the book’s plugin and hook programs as `rule`', () => {
  for (const name of ['score', 'filter', 'mutate', 'validate'])
    expect(parseCard(readCardText(`workbench/${name}.ts`)).kind, name).toBe('rule');
  for (const name of ['score', 'filter', 'mutating-admission'])
    expect(parseCard(readCardText(`steps/${name}.ts`)).kind, name).toBe('rule');
});

test("a YAML file that's only named in a comment doesn't count as used", () => {
  const first = "kubectl('apply -f a.yaml'); // or 'b.yaml'";
  expect(parseCard(joinFiles({ first, others })).used).toEqual(['a.yaml']);
});

test.each([
  ['my-a.yaml', []],
  ['data.yaml my.a.yaml my_a.yaml éa.yaml', []],
  ['a.yaml.bak a.yaml2 old/a.yaml', []],
  ['apply -f ./a.yaml', ['a.yaml']],
  ['apply -fa.yaml', ['a.yaml']],
  ['apply --filename=a.yaml,b.yaml', ['a.yaml', 'b.yaml']],
  ['cat "a.yaml"\\tb.yaml\\n', ['a.yaml', 'b.yaml']],
])('parseCard finds that the string %j refers to the files %j', (text, used) => {
  expect(parseCard(joinFiles({ first: `f('${text}');`, others })).used).toEqual(used);
});

test('withImportPaths rewrites imports, but not similar text in strings', () => {
  expect(withImportPaths(`import 'a'; log("from 'a'"); import('b');`, (path) => path + path)).toBe(
    `import 'aa'; log("from 'a'"); import('bb');`,
  );
});
