import { describe, expect, test } from 'vitest';
import { stepTitles } from '../../../../src/explain/step-titles.ts';
import { mysteryJsonSchema } from '../../../../src/extras/mysteries/core/format.ts';
import { parseMystery } from '../../../../src/extras/mysteries/core/parse.ts';
import { buildVariant } from '../../../../src/extras/mysteries/core/variant.ts';
import { example, parseOrThrow } from './book-mysteries.ts';

function problemsOf(input: Uint8Array | string): string[] {
  const result = parseMystery(input);
  return 'problems' in result ? result.problems.map(({ line, message }) => `${line}: ${message}`) : [];
}

describe('a mystery file', () => {
  const utf16 = Buffer.from(`\uFEFF${example.replaceAll('\n', '\r\n')}`, 'utf16le');
  test.each([
    ['a byte order mark', Buffer.from(`\uFEFF${example}`)],
    ['CRLF', example.replaceAll('\n', '\r\n')],
    ['UTF-16', utf16],
    ['big-endian UTF-16', Buffer.from(utf16).swap16()],
    ['empty documents', `---\n# Nothing.\n---\n${example}---\n`],
  ])('parses the same with %s', (_name, input) => expect(parseOrThrow(input)).toEqual(parseOrThrow(example)));

  test.each([
    ['nothing', '# Later.\n', '1: This file is empty.'],
    ['binary data', new Uint8Array([0x89, 0x50, 0xc3]), '1: Line 1 of this file isn’t UTF-8 text.'],
    ['too many bytes', `# ${'é'.repeat(40_000)}`, '1: This file is too large.'],
    ['too many values', `a: [${'1,'.repeat(6_000)}]`, '1: A mystery can have 5000 values.'],
    ['too many levels', `${'['.repeat(20_000)}${']'.repeat(20_000)}`, '30 levels deep'],
    ['too many aliases', `a: &a 1\nb: [${'*a,'.repeat(51)}]`, '2: A mystery can have 50 aliases.'],
    ['aliases of aliases', 'a: &a [1]\nb: &b [*a, *a]', '2: A value with an anchor can’t contain an alias.'],
    ['an alias without an anchor', 'a: *b', '1: There’s no anchor &b'],
    ['a second document', `${example}---\nkind: Pod`, '31: A mystery is one YAML document.'],
    ['a code fence', `\`\`\`yaml\n${example}\`\`\`\n`, '1: This line is a code fence'],
    ['no-break spaces', example.replaceAll('  ', '\u00a0\u00a0'), '4: This line has no-break spaces'],
    ['tabs', example.replaceAll('  ', '\t'), '4: This line is indented with a tab'],
    ['RTF', '{\\rtf1\\ansi\n{\\fonttbl}\nformat: 1\\\ntitle: a}', '1: This is an RTF file'],
    [
      'manifests without a |',
      `${example}manifests:\n  kind: Pod\n  ---\n  kind: Pod\n`,
      '31: “manifests” should be text',
    ],
    [
      'a mistake in its second manifest',
      `${example}manifests: |\n  kind: Pod\n  ---\n  kind: Pod\n  metadata: a: b\n`,
      '35: The manifests aren’t valid YAML',
    ],
    ['a list', '- 1', '1: A mystery should be a set of fields.'],
  ])('is rejected if it contains %s', (_name, input, problem) =>
    expect(problemsOf(input).join()).toContain(problem),
  );

  test.each([
    ['format: 1', 'format: 2', '1: This mystery has format 2'],
    ['format: 1', 'format: "1"', '1: “format” should be 1, without quotes.'],
    ['names:', 'wait: 600\nnames:', '6: “wait” should be a time such as 30s'],
    [
      'wrongFix:\n      -',
      'wrongFix:',
      '29: “wrongFix” should be a list. Put each item on a line of its own',
    ],
    ['title: Nothing answers', 'title: a: b', '2: This isn’t valid YAML'],
    ['title: Nothing answers', 'title: <app> is down', '2: “title” is the same for every seed'],
    ['title: Nothing answers\n', '', '1: “title” is missing.'],
    ['names:', 'difficulty: tough\nnames:', '6: “difficulty” should be one of easy, medium, hard.'],
    ['names:', 'cluster: { nodes: 500 }\nnames:', '6: “nodes” can be at most 10.'],
    ['names:', 'manifests: { kind: Pod }\nnames:', '6: “manifests” should be text. Write “manifests: |”'],
    ['names:', 'wait: 9h\nnames:', '6: “wait” should be a time such as 30s'],
    ['[shop, blog, wiki]', '<app>', '7: “app” uses <app>, which has to come before it'],
    ['deployment <app> --image', 'deployment <App> --image', '9: Item 1 of “setup” uses <App>'],
    ['-- sleep 86400', '-- echo a: b', '10: Item 2 of “setup” should be text. Put it in quotes.'],
    ['prints: Welcome to nginx', 'ready: 1', '16: “ready” only works with “object”.'],
    ['    hints:', '    hint:', '20: There’s no field “hint”. Did you mean “hints”?'],
    ['step: 24', 'step: 999', `22: “step” can be at most ${stepTitles.length}.`],
    ['step: 24', 'names: { port: 1 }', '22: “port” also needs a value in the mystery’s own “names”.'],
    ['"8080"', '8080', '25: “shows” should be text. Put it in quotes.'],
  ])('with %j changed to %j gets an error with the line number', (from, to, problem) =>
    expect(problemsOf(example.replace(from, to))).toEqual([expect.stringContaining(problem)]),
  );
});

test.each([
  ['title', 80],
  ['story', 600],
])('a %s can have %i characters', (field, maxLength) => {
  const problemsWith = (length: number): string[] =>
    problemsOf(JSON.stringify({ ...parseOrThrow(example), [field]: 'a'.repeat(length) }));
  expect(problemsWith(maxLength)).toEqual([]);
  expect(problemsWith(maxLength + 1)).toEqual([expect.stringContaining(`at most ${maxLength} characters`)]);
});

test.each(['1.30', '0644', '1e3', '0x1F', 'True', '12345678901234567890'])(
  'the value %s in `names` isn’t reformatted as a number or boolean',
  (value) => {
    const storyOf = (text: string): string => buildVariant(parseOrThrow(text), 1).story;
    expect(storyOf(example.replace('shop, blog, wiki', value))).toContain(`\`${value}\``);
    expect(storyOf(example.replace('step: 24', `names: { app: ${value} }`))).toContain(`\`${value}\``);
  },
);

test.each([
  ['title: Nothing answers', 'title: Ticket #4711 is still open', [2]],
  ['Welcome to nginx', 'Welcome # 1', [16]],
  ['requests to?', 'requests to? See #2.', [21]],
  ['title: Nothing answers', 'title: "Ticket #4711" # Quoted.', []],
  ['sleep 86400', 'sleep 86400 # A day.', []],
])('%j changed to %j is playable, with warnings on lines %j', (from, to, lines) =>
  expect(parseMystery(example.replace(from, to))).toMatchObject({
    warnings: lines.map((line) => ({ line })),
  }),
);

test('the schema requires five fields, and allows no others', () => {
  expect(mysteryJsonSchema()).toMatchObject({
    required: ['format', 'title', 'story', 'goal', 'causes'],
    additionalProperties: false,
  });
});

test('consecutive seeds cover every name and every combination of causes', () => {
  const causes = ['a', 'b', 'c'].flatMap((group) =>
    [1, 2, 3].map((n) => ({ group, explanation: group + n })),
  );
  const mystery = parseOrThrow(JSON.stringify({ ...parseOrThrow(example), causes }));
  const variants = Array.from({ length: 27 }, (_, index) => buildVariant(mystery, index + 1));
  const picked = variants.map((variant) => variant.causes.map(({ explanation }) => explanation));
  expect(new Set(picked.slice(0, 3).flat()).size).toBe(9);
  expect(new Set(picked.map(String)).size).toBe(27);
  expect(new Set(variants.map(({ story }) => story)).size).toBe(3);
});
