import { expect, test } from 'vitest';
import { ReadingTime, SKIMMED_MS } from '../../../../src/browser/widgets/reading/reading-time.ts';

test('a step is read when its end was seen and somebody stayed, in whichever order', () => {
  const time = new ReadingTime();
  time.stay(4, 0);
  expect(time.read(SKIMMED_MS)).toEqual([]);
  time.end(4);
  expect(time.read(SKIMMED_MS - 1)).toEqual([]);
  expect(time.read(SKIMMED_MS)).toEqual([4]);
  time.end(5);
  time.stay(5, SKIMMED_MS);
  expect(time.read(2 * SKIMMED_MS)).toEqual([4, 5]);
});

test('who scrolls through a chapter has read none of it', () => {
  const time = new ReadingTime();
  for (let step = 4; step <= 12; step++) {
    time.stay(step, step * 1_000);
    time.end(step);
  }
  expect(time.read(13_000)).toEqual([]);
});

test('time in the background is none, and what was read before it counts', () => {
  const time = new ReadingTime();
  time.end(4);
  time.stay(4, 0);
  time.stay(undefined, SKIMMED_MS / 2);
  time.stay(4, 100 * SKIMMED_MS);
  expect(time.read(100 * SKIMMED_MS + SKIMMED_MS / 2 - 1)).toEqual([]);
  expect(time.read(100 * SKIMMED_MS + SKIMMED_MS / 2)).toEqual([4]);
});
