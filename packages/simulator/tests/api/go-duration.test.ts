import { expect, test } from 'vitest';
import { goDuration } from '../../src/api/encoding/go-duration.ts';

test.each([
  ['-0', 0n],
  ['1\u00b5s1\u03bcs1us', 3_000n],
  ['+1.m.5s', 60_500_000_000n],
  ['2562047h47m16.854775807s', 2n ** 63n - 1n],
  ['-9223372036854775808ns', -(2n ** 63n)],
  ['9223372036854775808ns', 'time: invalid duration "9223372036854775808ns"'],
  ['', 'time: invalid duration ""'],
  ['.s', 'time: invalid duration ".s"'],
  ['1m30', 'time: missing unit in duration "1m30"'],
  ['5min', 'time: unknown unit "min" in duration "5min"'],
])('the duration "%s" is read as in Go', (text, expected) => {
  expect(goDuration(text)).toBe(expected);
});
