/**
 * Kills a worker whose test blocks the event loop. The timeouts of Vitest and Playwright are timers in the
 * test's thread, so they can't fire during an endless loop. This watchdog runs in a second thread.
 */
import { writeSync } from 'node:fs';
import { url as debuggerUrl } from 'node:inspector';
import { parentPort, Worker, workerData } from 'node:worker_threads';

export interface WatchedTest {
  /** The test's name. For Vitest, that's the file and the titles, joined by ` > `. */
  readonly name: string;
  /** How long the test may block the event loop, or 0 for no limit. */
  readonly limitMs: number;
}

const TICK_MS = 1_000;
const WATCHDOG = 'watchdog';

/** Parses a test runner's output, and returns the names of the tests that the watchdog killed. */
export const findKilledTests = (output: string): string[] =>
  [...output.matchAll(/Ended after \d+ s without yielding: (.+)/g)].map(([, name = '']) => name);

/** Starts the watchdog. Sends it `current()` as a heartbeat every second, and when the result is called. */
export function startWatchdog(current: () => WatchedTest): () => void {
  // Stay off in a debugger, where a breakpoint looks like a hang.
  if (debuggerUrl()) return () => {};
  const thread = new Worker(new URL(import.meta.url), { workerData: WATCHDOG, execArgv: [] });
  thread.unref();
  const report = (): void => thread.postMessage(current());
  setInterval(report, TICK_MS).unref();
  report();
  return report;
}

function watch(): void {
  let watched: WatchedTest | undefined;
  // Count timer ticks instead of reading the clock, so that a laptop's sleep doesn't look like a hang.
  let silentMs = 0;
  parentPort?.on('message', (message: WatchedTest) => {
    watched = message;
    silentMs = 0;
  });
  setInterval(() => {
    silentMs += TICK_MS;
    if (!watched?.limitMs || silentMs <= watched.limitMs + TICK_MS) return;
    try {
      // Write directly to stderr, because `console` would go through the blocked main thread.
      writeSync(2, `Ended after ${silentMs / 1_000} s without yielding: ${watched.name}\n`);
    } finally {
      process.kill(process.pid, 'SIGKILL');
    }
  }, TICK_MS);
}

if (workerData === WATCHDOG) watch();
