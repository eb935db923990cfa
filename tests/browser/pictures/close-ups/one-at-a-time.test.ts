import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { OneAtATime } from '../../../../src/browser/pictures/close-ups/one-at-a-time.ts';

test('a close-up is busy from the moment a control moves until its last run has ended', async () => {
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

test("a close-up isn't left busy by an edit that fails", async () => {
  const queue = new OneAtATime(async () => {});
  await expect(queue.request(() => Promise.reject(new Error('offline')))).rejects.toThrow('offline');
  expect(queue.isBusy.value).toBe(false);
});

test('requests during a run wait for its end, and share one more run', async () => {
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
