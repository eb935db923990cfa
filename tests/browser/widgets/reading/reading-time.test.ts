import { expect, test } from 'vitest';
import { ReadingTime, SKIMMED_MS } from '../../../../src/browser/widgets/reading/reading-time.ts';

test('a step counts as read after enough time and reaching its end, in either order', () => {
  const time = new ReadingTime();
  time.setVisibleStep(4, 0);
  expect(time.stepsRead(SKIMMED_MS)).toEqual([]);
  time.markEndReached(4);
  expect(time.stepsRead(SKIMMED_MS - 1)).toEqual([]);
  expect(time.stepsRead(SKIMMED_MS)).toEqual([4]);
  time.markEndReached(5);
  time.setVisibleStep(5, SKIMMED_MS);
  expect(time.stepsRead(2 * SKIMMED_MS)).toEqual([4, 5]);
});

test('scrolling quickly through a chapter marks no step as read', () => {
  const time = new ReadingTime();
  for (let step = 4; step <= 12; step++) {
    time.setVisibleStep(step, step * 1_000);
    time.markEndReached(step);
  }
  expect(time.stepsRead(13_000)).toEqual([]);
});

test('time in a background tab doesn’t count, but the time before it does', () => {
  const time = new ReadingTime();
  time.markEndReached(4);
  time.setVisibleStep(4, 0);
  time.setVisibleStep(undefined, SKIMMED_MS / 2);
  time.setVisibleStep(4, 100 * SKIMMED_MS);
  expect(time.stepsRead(100 * SKIMMED_MS + SKIMMED_MS / 2 - 1)).toEqual([]);
  expect(time.stepsRead(100 * SKIMMED_MS + SKIMMED_MS / 2)).toEqual([4]);
});
