/** Tests how a mystery's goal compares an object's field with the expected value. */
import { expect, test } from 'vitest';
import { describeMismatch } from '../../../../src/extras/mysteries/core/conditions.ts';

test.each([
  [80, '80', undefined],
  ['1Gi', '>= 1024Mi', undefined],
  [[80], 80, '.field is [80], and should be 80.'],
  [undefined, 'undefined', '.field is missing, and should be "undefined".'],
])('describeMismatch compares the value %j with the expected %j', (actual, wanted, message) => {
  expect(describeMismatch({ field: actual }, { field: wanted })).toBe(message);
});
