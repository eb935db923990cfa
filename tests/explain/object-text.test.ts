import { readYaml } from '@one-pod/simulator/api/go-yaml/read-yaml.ts';
import { scaleForSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { toYaml } from '../../src/explain/object-text.ts';

function expectToReadBack(value: unknown): void {
  const text = `${toYaml(value)}\n`;
  expect(readYaml(text).value, text).toEqual(value);
  expect(parse(text), text).toEqual(value);
}

test.each([
  '.5',
  'x\ny',
  'x\ny\n',
  '  x\ny\n',
  'x\n\n',
  'yes',
  '.inf',
  '...',
  '1e3',
  'a\r\nb',
  '\x7f\x85\u2028',
])('toYaml prints the string %j so that it reads back the same', (text) =>
  expectToReadBack({ [text]: text, list: [text, { text }] }),
);

test('toYaml prints random objects so that kubectl and the yaml package read them back the same', async () => {
  const pieces = [
    ...' \n\t\r.:#-_/"\'\\|>&*!%@[{,~05enxy\0\x7f\x85\xa0\u2028\ufeffé😀',
    'null',
    'inf',
    '<<',
    '...',
  ];
  const text = fc.string({ unit: fc.constantFrom(...pieces), maxLength: 6 });
  const { object } = fc.letrec<{ object: object; value: unknown }>((tie) => ({
    object: fc.dictionary(text, tie('value'), { maxKeys: 4, noNullPrototype: true }),
    value: fc.oneof(
      { maxDepth: 3 },
      text,
      fc.constantFrom(null, true, 0, -1.5),
      fc.array(tie('value'), { maxLength: 3 }),
      tie('object'),
    ),
  }));
  await fc.assert(fc.property(object, expectToReadBack), { seed: 1, numRuns: scaleForSoak(1_000) });
});

test('toYaml keeps the order of keys, prints a script as a block, and doesn’t fold a long line', () => {
  const long = 'word '.repeat(40).trim();
  expect(toYaml({ script: 'a\n  b', long, bytes: [1, 2] })).toBe(
    `script: |-\n  a\n    b\nlong: ${long}\nbytes: [1, 2]`,
  );
});
