/** Extends Vitest's runner to report the current test to the watchdog, which kills a worker that hangs. */
import { isMainThread } from 'node:worker_threads';
import { type RunnerTask, type RunnerTestFile, TestRunner } from 'vitest';
import { startWatchdog, type WatchedTest } from './watchdog.ts';

type Watch = (watched: WatchedTest) => void;

function startWatching(): Watch {
  // With --pool=threads, ending this process would end the whole run.
  if (!isMainThread) return () => {};
  let current: WatchedTest = { name: '', limitMs: 0 };
  const report = startWatchdog(() => current);
  return (watched) => {
    current = watched;
    report();
  };
}

/** A global key, so that a worker starts only one watchdog even if `vi.resetModules` reloads this file. */
const WATCH = Symbol.for('one-pod.watch');
const watch = ((globalThis as { [WATCH]?: Watch })[WATCH] ??= startWatching());

export default class WatchedRunner extends TestRunner {
  override onCollectStart(file: RunnerTestFile): void {
    this.#watch(file);
    super.onCollectStart(file);
  }

  override onBeforeRunTask(test: RunnerTask): Promise<void> {
    if (test.mode !== 'skip') this.#watch(test);
    return super.onBeforeRunTask(test);
  }

  override onAfterRunTask(test: RunnerTask): void {
    this.#watch(test.file);
    super.onAfterRunTask(test);
  }

  #watch(task: RunnerTask): void {
    const { hookTimeout, testTimeout } = this.config;
    const timeout = task.type === 'test' ? task.timeout : testTimeout;
    watch({ name: task.fullName, limitMs: timeout && Math.max(timeout, hookTimeout) });
  }
}
