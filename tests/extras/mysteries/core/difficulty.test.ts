/** Checks each mystery's number of commands against the difficulty ratings in docs/mysteries.md. */
import { expect, test } from 'vitest';
import { buildVariant, seedsToCover } from '../../../../src/extras/mysteries/core/variant.ts';
import { bookMystery, mysteryIds } from './book-mysteries.ts';

test.each(mysteryIds)('the number of commands that solve %s fits its difficulty', (id) => {
  const mystery = bookMystery(id);
  const counts = Array.from({ length: seedsToCover(mystery) }, (_, index) => {
    const { causes } = buildVariant(mystery, index + 1);
    const lines = causes.flatMap(({ find, fix }) => [...find.map(({ run }) => run), ...fix]);
    return lines.filter((line) => !line.startsWith('sleep ')).length;
  });
  const [least, most] = { easy: [2, 3], medium: [2, Infinity], hard: [5, Infinity] }[mystery.difficulty];
  expect(Math.max(...counts)).toBeGreaterThanOrEqual(least ?? 0);
  expect(Math.max(...counts)).toBeLessThanOrEqual(most ?? 0);
});
