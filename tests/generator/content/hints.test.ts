import { expect, test } from 'vitest';
import { backticksToHtml, parseHints } from '../../../src/generator/content/hints.ts';

test('hints are parsed from a numbered list, and backticks become <code>', () => {
  expect(parseHints('a/hints.md', '1. Look at `a < b`.\n2. Then <run>.\n').map(backticksToHtml)).toEqual([
    'Look at <code>a &lt; b</code>.',
    'Then &lt;run&gt;.',
  ]);
});

test.each([
  ['no list', 'Look.\n', 'a/hints.md:1: write "1. "'],
  ['a number left out', '1. One.\n3. Three.\n', 'a/hints.md:2: write "2. "'],
  ['nothing', '', 'a/hints.md:1:'],
])('a hints file with %s gets an error with the line number', (_what, text, message) => {
  expect(() => parseHints('a/hints.md', text)).toThrow(message);
});
