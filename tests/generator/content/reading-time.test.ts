import { expect, test } from 'vitest';
import { formatReadingTime } from '../../../src/generator/content/reading-time.ts';

test.each([
  [4, '½ hour'],
  [9, '1 hour'],
  [13, '1½ hours'],
  [17, '2 hours'],
  [29, '3½ hours'],
])('formatReadingTime says that %i steps take %s', (length, time) => {
  expect(formatReadingTime(Array.from({ length }))).toBe(time);
});
