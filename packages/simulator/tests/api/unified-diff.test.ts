import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { unifiedDiff } from '../../src/api/encoding/unified-diff.ts';

const lines = (...numbers: readonly (number | string)[]): string => numbers.join('\n');

test('the diff of equal texts is empty', () => {
  expect(unifiedDiff('a\nb', 'a\nb')).toBe('');
});

test('a changed line gets three lines of context on each side', () => {
  expect(unifiedDiff(lines(1, 2, 3, 4, 5, 6, 7, 8, 9), lines(1, 2, 3, 4, 'x', 6, 7, 8, 9))).toBe(
    '@@ -2,7 +2,7 @@\n 2\n 3\n 4\n-5\n+x\n 6\n 7\n 8\n',
  );
});

test('distant changes get separate hunks', () => {
  const numbers = Array.from({ length: 20 }, (_, index) => index);
  const changed = numbers.map((number) => (number === 1 || number === 18 ? 'x' : number));
  expect(unifiedDiff(lines(...numbers), lines(...changed)).match(/@@ .* @@/g)).toEqual([
    '@@ -1,5 +1,5 @@',
    '@@ -16,5 +16,5 @@',
  ]);
});

test('the two sides of a hunk match the old and the new text', async () => {
  const text = fc
    .array(fc.constantFrom('a', 'b', 'c'), { maxLength: 12 })
    .map((all) => ['first', ...all].join('\n'));
  await fc.assert(
    fc.property(text, text, (before, after) => {
      const diff = unifiedDiff(before, after);
      const side = (sign: string): string[] =>
        diff.split('\n').flatMap((line) => (line[0] === sign || line[0] === ' ' ? [line.slice(1)] : []));
      if (diff === '') expect(before).toBe(after);
      else if (diff.match(/@@ /g)?.length === 1) {
        expect(before).toContain(side('-').join('\n'));
        expect(after).toContain(side('+').join('\n'));
      }
    }),
  );
});

test('the longest run of equal lines is kept, even if a shorter diff exists', () => {
  expect(unifiedDiff(lines('a', 'b'), lines('a', 'c', 'a', 'b'))).toBe('@@ -1,2 +1,4 @@\n+a\n+c\n a\n b\n');
});

test('in a long text, the diff prefers matching one rare line to matching a run of common lines', () => {
  const filler = Array.from({ length: 200 }, (_, index) => index);
  const braces = ['}', '}', '}', '}'];
  const changed = (...start: readonly number[]): string[] | null =>
    unifiedDiff(lines(...start, 'x', ...braces, 'a'), lines(...start, 'y', 'a', ...braces)).match(/^-.*/gm);
  expect(changed()).toEqual(['-x', '-a']);
  expect(changed(...filler)).toEqual(['-x', '-}', '-}', '-}', '-}']);
});
