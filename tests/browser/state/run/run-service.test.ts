/** Tests the run service with a fake clock, and jobs that only wait. */
import { signal } from '@preact/signals';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type Job, RunService } from '../../../../src/browser/state/run/run-service.ts';
import { SandboxError } from '../../../../src/runtime/failure.ts';

let service: RunService;
let events: string[];
/** The error with which each job ends, if any. */
let failure: Error | undefined;

beforeEach(() => {
  vi.useFakeTimers();
  [service, events, failure] = [new RunService(), [], undefined];
});
afterEach(() => void vi.useRealTimers());

const pass = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);

/** A job that takes `ms`, and whose result is its key. */
const job = (key: string, ms = 100, options: Partial<Job<string>> = {}): Job<string> & { key: string } => ({
  ...options,
  key,
  run: ({ signal }) =>
    new Promise((resolve, reject) => {
      events.push(key);
      const finish = (): void => {
        signal.removeEventListener('abort', abort);
        if (failure) reject(failure);
        else resolve(key);
      };
      const timer = setTimeout(finish, ms);
      const abort = (): void => {
        clearTimeout(timer);
        events.push(`aborted ${key}`);
        resolve(`half of ${key}`);
      };
      signal.addEventListener('abort', abort);
    }),
});

test('only the last key before a pause starts a job', async () => {
  const slot = service.createSlot<string>('picture');
  for (const text of ['n', 'ng', 'ngi']) {
    void slot.request(job(text, 100, { pauseMs: 250 }));
    await pass(200);
  }
  expect(events).toEqual([]);
  await pass(150);
  expect([events, slot.result.value]).toEqual([['ngi'], 'ngi']);
});

test('a dragged slider skips the values that come during a run, and never shows an outdated one', async () => {
  const value = signal('1');
  const slot = service.want('picture', () => job(value.value));
  const results: unknown[] = [];
  slot.result.subscribe((result) => results.push(result));
  for (const next of ['2', '3', '4']) {
    await pass(20);
    value.value = next;
  }
  await pass(200);
  expect([events, results]).toEqual([
    ['1', '4'],
    [undefined, '4'],
  ]);
});

test.each([
  [600, 600, 600],
  [600, 0, 0],
  [0, 600, 0],
])('with graces of %i and %i ms, an endless job is aborted after %i ms', async (first, second, ms) => {
  const slot = service.createSlot<string>('picture');
  void slot.request(job('endless', 1e9, { graceMs: first }));
  void slot.request(job('next', 100, { graceMs: second }));
  if (ms > 0) {
    await pass(ms - 1);
    expect(events).toEqual(['endless']);
    await pass(1);
  }
  expect(events).toEqual(['endless', 'aborted endless', 'next']);
  expect(slot.lastResult.value).toBeUndefined();
});

test('the last result stays while the next is pending, and its job isn’t repeated', async () => {
  const key = signal<string | false>('a');
  const slot = service.want('picture', () => key.value !== false && job(key.value));
  await pass(100);
  key.value = 'b';
  expect([slot.result.value, slot.lastResult.value, slot.isPending.value]).toEqual([undefined, 'a', true]);
  key.value = false;
  await pass(100);
  key.value = 'a';
  expect([events, slot.result.value, slot.isPending.value]).toEqual([['a', 'b'], 'a', false]);
});

test('the picture’s jobs run side by side, and the others wait for a rest, and take turns by priority', async () => {
  for (const [priority, key] of [
    ['extra', 'probe'],
    ['verdict', 'test 1'],
    ['verdict', 'test 2'],
    ['picture', 'card'],
    ['picture', 'baseline'],
  ] as const)
    service.want(priority, () => job(key, 500));
  await pass(499);
  expect(events).toEqual(['card', 'baseline']);
  for (const next of ['test 1', 'test 2', 'probe']) {
    await pass(500);
    expect(events.at(-1)).toBe(next);
  }
});

test('a failure of ours gets a second try without showing', async () => {
  failure = new SandboxError({ reason: 'timeout' });
  const slot = service.want('picture', () => job('a'));
  const failures: unknown[] = [];
  service.failure.subscribe((each) => failures.push(each));
  await pass(100);
  failure = undefined;
  await pass(100);
  expect([events, slot.result.value, failures]).toEqual([['a', 'a'], 'a', [undefined]]);
});

test.each([
  ['a timeout', { reason: 'timeout' }],
  ['a missing file', { reason: 'download', path: 'engine.js', status: 404 }],
] as const)('%s isn’t cached, and after the second try, waits for the reader', async (_, cause) => {
  failure = new SandboxError(cause);
  const slot = service.want('picture', () => job('a'));
  await pass(60_000);
  expect([events.length, slot.failure.value, slot.isPending.value]).toEqual([2, cause, false]);
  failure = undefined;
  service.retry();
  await pass(100);
  expect([slot.result.value, service.failure.value]).toEqual(['a', undefined]);
});

test('a job recovers by itself when the network is back, and hides the earlier result until then', async () => {
  const key = signal('a');
  const slot = service.want('verdict', () => job(key.value));
  await pass(500);
  failure = new SandboxError({ reason: 'download', path: 'engine.js' });
  key.value = 'b';
  await pass(60_000);
  expect([slot.lastResult.value, slot.failure.value?.reason]).toEqual([undefined, 'download']);
  failure = undefined;
  await pass(5_200);
  expect([slot.result.value, slot.failure.value]).toEqual(['b', undefined]);
});

test('a job that the reader stops isn’t tried again', async () => {
  const slot = service.createSlot<string>('picture');
  const ended = slot.request(job('a'));
  slot.running.value?.abort();
  await ended;
  await pass(60_000);
  expect([events, slot.isBusy.value]).toEqual([['a', 'aborted a'], false]);
});
