import { expect, test } from 'vitest';
import { formatHours } from '../../../src/generator/content/reading-time.ts';

test.each([
  [28, '½ hour'],
  [63, '1 hour'],
  [91, '1½ hours'],
  [119, '2 hours'],
  [203, '3½ hours'],
])('formatHours says that %i minutes are %s', (minutes, time) => {
  expect(formatHours(minutes)).toBe(time);
});
