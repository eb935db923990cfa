/**
 * Ends a worker whose test never yields. The time limits of Vitest and Playwright are timers in the test's own thread,
 * so they can't fire during a loop or an endless chain of microtasks. This one is in a second thread.
 */
import { writeSync } from 'node:fs';
import { url as debuggerUrl } from 'node:inspector';
import { parentPort, Worker, workerData } from 'node:worker_threads';

export interface Watched {
  /** For Vitest, the file and then the titles, joined by ` > `. */
  readonly name: string;
  /** Zero means that there's no limit. */
  readonly limitMs: number;
}

const TICK_MS = 1_000;
const WATCHDOG = 'watchdog';

/** The names of the tests that a watchdog has ended, from their runner's output. */
export const endedTestsIn = (output: string): string[] =>
  [...output.matchAll(/Ended after \d+ s without yielding: (.+)/g)].map(([, name = '']) => name);

/** Watches this process. `current` is asked once a second, and whenever the returned function is called. */
export function startWatchdog(current: () => Watched): () => void {
  // A breakpoint doesn't yield either.
  if (debuggerUrl()) return () => {};
  const thread = new Worker(new URL(import.meta.url), { workerData: WATCHDOG, execArgv: [] });
  thread.unref();
  const report = (): void => thread.postMessage(current());
  setInterval(report, TICK_MS).unref();
  report();
  return report;
}

function watch(): void {
  let watched: Watched | undefined;
  // Counted in ticks, so that a laptop can sleep during a run.
  let silentMs = 0;
  parentPort?.on('message', (message: Watched) => {
    watched = message;
    silentMs = 0;
  });
  setInterval(() => {
    silentMs += TICK_MS;
    if (!watched?.limitMs || silentMs <= watched.limitMs + TICK_MS) return;
    try {
      // The console would send this through the blocked thread.
      writeSync(2, `Ended after ${silentMs / 1_000} s without yielding: ${watched.name}\n`);
    } finally {
      process.kill(process.pid, 'SIGKILL');
    }
  }, TICK_MS);
}

if (workerData === WATCHDOG) watch();
