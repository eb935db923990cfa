import { expect, test } from 'vitest';
import { paginateAnswer } from '../../../src/workshop/agenda/answer-pages.ts';

const lines = (count: number, text = 'line'): string => Array.from({ length: count }, () => text).join('\n');

test.each([
  ['a short file is one page', lines(19), [lines(19)]],
  ['a page ends at an empty line', `${lines(12)}\n\n${lines(12)}`, [lines(12), lines(12)]],
  ['an early empty line doesn’t end a page', `a\n\n${lines(20)}`, [`a\n\n${lines(17)}`, lines(3)]],
  ['lines that wrap count twice', lines(10, 'x'.repeat(81)), [lines(9, 'x'.repeat(81)), 'x'.repeat(81)]],
  ['a line that fills more than a page gets its own', 'x'.repeat(2_000), ['x'.repeat(2_000)]],
])('%s', (_, code, pages) => {
  const actual = paginateAnswer([{ file: 'plugin.ts', code }]);
  expect(actual.map((page) => page.lines.map(({ text }) => text).join('\n'))).toEqual(pages);
});

test('a changed line is still marked as changed on a later page', () => {
  const code = `${lines(12)}\n\nnew\n${lines(12)}`;
  const pages = paginateAnswer([{ file: 'plugin.ts', code, changedLines: [13] }]);
  expect(pages.map((page) => page.lines.filter(({ isChanged }) => isChanged))).toEqual([
    [],
    [{ text: 'new', isChanged: true }],
  ]);
});
