/** How a goal compares a field with the value that it wants. */
import { expect, test } from 'vitest';
import { describeMismatch } from '../../../../src/extras/mysteries/core/conditions.ts';

test.each([
  [80, '80', undefined],
  ['1Gi', '>= 1024Mi', undefined],
  [[80], 80, '.field is [80], and should be 80.'],
  [undefined, 'undefined', '.field is missing, and should be "undefined".'],
])('a field is %j, and the goal wants %j', (actual, wanted, message) => {
  expect(describeMismatch({ field: actual }, { field: wanted })).toBe(message);
});
