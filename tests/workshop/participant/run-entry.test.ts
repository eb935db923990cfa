/** Tests the time limits of a contest entry, with a fake clock and a sandbox that the test controls. */

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Runner } from '../../../src/browser/state/run/runner.ts';
import type { CellRuntime } from '../../../src/runtime/protocol.ts';
import { createRunState, type RunState } from '../../../src/runtime/run/run-state.ts';
import { NO_BUSY_DAY, runContestProgram } from '../../../src/workshop/participant/run-entry.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const TOO_LONG = { error: 'It took too long, so it may have an endless loop.' };

/** Runs an entry with a limit of five seconds. The sandbox loads for `loadingMs`, and then simulates each day. */
async function runDays(loadingMs: number, daysMs: readonly number[]) {
  let state: RunState | undefined;
  const sandbox: CellRuntime = {
    kind: 'sandbox',
    boot: async () => {},
    dispose() {},
    run(program, options) {
      state = createRunState(program, options, { command() {}, stop() {}, end() {} });
      return state.run;
    },
  };
  const result = runContestProgram(new Runner(async () => '', sandbox), '', {
    seed: 1,
    timeoutMs: 5_000,
    stop: new AbortController().signal,
  });
  await vi.advanceTimersByTimeAsync(loadingMs);
  state?.started();
  for (const ms of daysMs) {
    await vi.advanceTimersByTimeAsync(ms);
    state?.message({ type: 'checkpoint' });
  }
  state?.message({ type: 'ended', exitCode: 0 });
  return result;
}

test('the time that the sandbox takes to load doesn’t count against an entry', async () => {
  // The fake days send no trace, so a run that ends in time has no comparison.
  expect(await runDays(60_000, Array(30).fill(900))).toBe(NO_BUSY_DAY);
});

test('an entry is stopped if one day exceeds the limit', async () => {
  expect(await runDays(0, [100, 7_000])).toEqual(TOO_LONG);
});

test('an entry is stopped if its days together exceed six times the limit', async () => {
  expect(await runDays(0, Array(30).fill(1_100))).toEqual(TOO_LONG);
});
