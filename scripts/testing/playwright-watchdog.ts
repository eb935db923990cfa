/** Kills a Playwright worker whose test hangs. Playwright then fails that test and starts a new worker. */
import { test } from '@playwright/test';
import { startWatchdog } from './watchdog.ts';

/** Starts the watchdog if this process is a worker. Call it from the config file, which each worker loads. */
export function watchWorker(usualLimitMs: number): void {
  if (process.env.TEST_WORKER_INDEX === undefined) return;
  startWatchdog(() => ({
    name: 'the next test that fails with SIGKILL',
    limitMs: currentTimeout(usualLimitMs),
  }));
}

function currentTimeout(usualLimitMs: number): number {
  try {
    const { timeout } = test.info();
    return timeout && Math.max(timeout, usualLimitMs);
  } catch {
    return usualLimitMs; // No test is running.
  }
}
