import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { OneAtATime } from '../../../../src/browser/pictures/close-ups/one-at-a-time.ts';

test('OneAtATime is busy from the first request until the last run ends', async () => {
  let runs = 0;
  const queue = new OneAtATime(async () => void runs++);
  let finishEdit = (): void => {};
  const slow = queue.request(() => new Promise((resolve) => (finishEdit = resolve)));
  expect([queue.isBusy.value, runs]).toEqual([true, 0]);
  await queue.request();
  expect([queue.isBusy.value, runs]).toEqual([true, 1]);
  finishEdit();
  await slow;
  expect([queue.isBusy.value, runs]).toEqual([false, 2]);
});

test('OneAtATime is no longer busy after a request fails', async () => {
  const queue = new OneAtATime(async () => {});
  await expect(queue.request(() => Promise.reject(new Error('offline')))).rejects.toThrow('offline');
  expect(queue.isBusy.value).toBe(false);
});

test('OneAtATime combines all requests made during a run into one follow-up run', async () => {
  const finishers: (() => void)[] = [];
  const task = (): Promise<void> => new Promise((resolve) => finishers.push(resolve));
  const queue = new OneAtATime(task);
  const requests = [queue.request(), queue.request(), queue.request()];
  await setImmediate();
  expect(finishers).toHaveLength(1);
  finishers[0]?.();
  await setImmediate();
  expect(finishers).toHaveLength(2);
  finishers[1]?.();
  await Promise.all(requests);
  expect(finishers).toHaveLength(2);
});
