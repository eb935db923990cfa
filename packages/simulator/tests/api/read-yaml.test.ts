/** Checks that we parse YAML as Kubernetes does. go-yaml.json has the results of sigs.k8s.io/yaml 1.6.0. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readYaml } from '../../src/api/go-yaml/read-yaml.ts';

interface Case {
  readonly text: string;
  readonly value?: unknown;
  readonly duplicates?: readonly string[];
  readonly error?: string;
}

const cases = JSON.parse(readFileSync(new URL('go-yaml.json', import.meta.url), 'utf8')) as readonly Case[];

function read(text: string): Omit<Case, 'text'> {
  try {
    const { value, duplicates } = readYaml(text);
    return { value: JSON.parse(JSON.stringify(value)), ...(duplicates.length > 0 && { duplicates }) };
  } catch (error) {
    return { error: (error as Error).message };
  }
}

test.each(cases)('$text', ({ text, ...expected }) => {
  expect(read(text)).toEqual(expected);
});

test('__proto__ and constructor are parsed as ordinary keys', () => {
  const { value } = readYaml('__proto__: 1\nconstructor: 2\n');
  expect(Object.entries(value as object)).toEqual([
    ['__proto__', 1],
    ['constructor', 2],
  ]);
});

test.each([
  ['brackets', '['.repeat(100_000)],
  ['dashes', '- '.repeat(100_000)],
  ['indentation', Array.from({ length: 1000 }, (_, depth) => `${' '.repeat(depth)}a:`).join('\n')],
])('nesting by %s is rejected beyond 500 levels', (_, text) => {
  expect(() => readYaml(text)).toThrow('exceeded max depth of 500');
});

test('500 levels of nesting are accepted', () => {
  expect(JSON.stringify(readYaml('['.repeat(500) + ']'.repeat(500)).value)).toHaveLength(1000);
  expect(JSON.stringify(readYaml(`${'- '.repeat(499)}a`).value)).toHaveLength(1001);
});

test('aliases that together exceed the depth limit are rejected', () => {
  const lines = Array.from(
    { length: 9 },
    (_, index) =>
      `a${index}: &a${index} ${'['.repeat(99)}${index > 0 ? `*a${index - 1}` : ''}${']'.repeat(99)}`,
  );
  expect(() => readYaml(lines.join('\n'))).toThrow('exceeded max depth of 500');
});

const manifest = `%YAML 1.1
# first
--- # why
data:
  "a b": 'it''s' # c
  ? key
  : &n !!str z
  text: |-
    one

    two
  folded: >+ # c
    one two
     three

  again: *n
  plain: some words
    go on # here
  flow: [a, "b", {c: d, e}, 'f': g]
- - a
`;

// Guards against quadratic parsing time, which would make this test time out.
test.each([' ', '\t', '\n', '#', '- ', '[', 'a: ', '&a '])(
  'parsing finishes in time with 100,000 copies of %j in a document',
  (filler) => {
    for (const at of [0, 18, 45, 110, 230])
      read(manifest.slice(0, at) + filler.repeat(100_000) + manifest.slice(at));
  },
);

test('a document over 3 MiB is rejected', () => {
  expect(() => readYaml(`a: ${'b'.repeat(3_145_728)}`)).toThrow(
    'yaml: a document can have at most 3145728 characters',
  );
});
