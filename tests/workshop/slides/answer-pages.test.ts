import { expect, test } from 'vitest';
import { paginateAnswer } from '../../../src/workshop/slides/answer-pages.ts';

const lines = (count: number, text = 'line'): string => Array.from({ length: count }, () => text).join('\n');

test.each([
  ['a short file is one page', lines(19), [lines(19)]],
  ['a page ends at an empty line', `${lines(12)}\n\n${lines(12)}`, [lines(12), lines(12)]],
  ['an early empty line doesn’t end it', `a\n\n${lines(20)}`, [`a\n\n${lines(17)}`, lines(3)]],
  ['lines that wrap count twice', lines(10, 'x'.repeat(81)), [lines(9, 'x'.repeat(81)), 'x'.repeat(81)]],
  ['a line that fills more than a page gets its own', 'x'.repeat(2_000), ['x'.repeat(2_000)]],
])('%s', (_, code, pages) => {
  expect(paginateAnswer([{ file: 'plugin.ts', code }]).map((page) => page.code)).toEqual(pages);
});
