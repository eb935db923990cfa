/** Tests which steps count as read, and which step "Continue" leads to. */
import { expect, test } from 'vitest';
import {
  nextStep,
  puzzleBefore,
  stepsRead,
  stepToContinue,
} from '../../../../src/browser/widgets/reading/steps-read.ts';

test('a step with a solved exercise counts as read, once', () => {
  expect(stepsRead({ read: [2], solved: { a: 1, b: 1, c: 2, d: 3 } })).toEqual([1, 3, 2]);
});

test.each([
  [[], undefined],
  [[1, 3, 2], 4],
  [[3], 4],
  [[2, 5], 1],
  [[1, 2, 3, 4, 5], undefined],
])('after reading %j of five steps, the next step is %s', (read, next) => {
  expect(nextStep(read, 5)).toBe(next);
});

test.each([
  ['a new reader', [], undefined, [], undefined],
  ['the step last worked on, even if it was read', [1, 2, 3], 2, [], 2],
  ['a step that was only begun', [], 3, [], 3],
  ['older work', [1, 2], undefined, [], 3],
  ['a step that the class leaves out', [2], 3, [3], 4],
  ['the last step', [1], 5, [], 5],
  ['past the last step', [1, 5], 6, [], 2],
])('Continue picks the right step for: %s', (_name, read, latest, leftOut, step) => {
  expect(stepToContinue({ read, latest, solved: {} }, 5, leftOut)).toBe(step);
});

test.each([
  [14, [13], {}, 'pending'],
  [24, [23], {}, 'crash'],
  [14, [13], { 'goals/first-day-pending': 0 }, undefined],
  [14, [13, 14], {}, undefined],
  [14, [], {}, undefined],
  [13, [12], {}, undefined],
])(
  'before step %i, a reader who has read %j and solved %j continues with the puzzle %s',
  (step, read, solved, id) => {
    expect(puzzleBefore(step, { read, solved })?.id).toBe(id);
  },
);
