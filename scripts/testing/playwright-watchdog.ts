/** Gives each of Playwright's workers a watchdog. Playwright fails the test of a worker that's ended, and starts another. */
import { test } from '@playwright/test';
import { startWatchdog } from './watchdog.ts';

/** Call this from the configuration, which each worker loads. */
export function watchWorker(usualLimitMs: number): void {
  if (process.env.TEST_WORKER_INDEX === undefined) return;
  startWatchdog(() => ({ name: 'the next test that fails with SIGKILL', limitMs: ownLimit(usualLimitMs) }));
}

function ownLimit(usualLimitMs: number): number {
  try {
    const { timeout } = test.info();
    return timeout && Math.max(timeout, usualLimitMs);
  } catch {
    return usualLimitMs; // No test is running.
  }
}
