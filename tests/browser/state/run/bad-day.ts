/** A fake clock, and a sandbox whose runs are sometimes slow, or can't start. The seed decides when. */

import { scaleForSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { RandomStream } from '@one-pod/simulator/sim/random.ts';
import { expect, onTestFinished, vi } from 'vitest';
import { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { Runtimes } from '../../../../src/browser/state/run/runtimes.ts';
import type { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { failureMessage, type SandboxFailure } from '../../../../src/runtime/failure.ts';
import { type CellRuntime, exitCodes, type RunningProgram } from '../../../../src/runtime/protocol.ts';
import { createRunState } from '../../../../src/runtime/run/run-state.ts';
import { chooseVerdict } from '../../../../src/workshop/participant/verdict.ts';
import { stubEmptyWork } from '../saved-work/fake-browser.ts';

export const SEEDS: readonly number[] = Array.from({ length: scaleForSoak(4) }, (_, at) => at + 1);

/**
 * Checks the views that every card has: its output, its tasks, a class's verdict, and the terminal's note.
 * @param isSolved whether a text does the task `key`
 */
export function checkCardViews(cell: Cell, key: string, isSolved: (text: string) => boolean): void {
  const { state, store, text } = cell;
  const [result, run, isBusy] = [state.result.value, state.resultRun.value, cell.runs.isBusy.value];
  expect([result?.run, result?.code]).toEqual([run?.id, run?.cell?.code]);
  // A result of other files has a run on its way, unless that needs consent.
  if (result && !isBusy && !cell.origin.value.waitsForRun) expect(result.code).toBe(text.value);

  const { code = '' } = state.tasks.value;
  const status = cell.tasks.statusOf(key);
  const isDone = status?.state === 'done';
  expect(isDone, `the judged files get “${status?.sentence}”`).toBe(isSolved(code));
  const forClass = chooseVerdict(cell.tasks.all.value, { preferred: [key] });
  expect(forClass?.task === key && forClass.verdict === 'Solved.').toBe(isDone);

  const inTerminal = store.runOf(state);
  if (inTerminal) expect(inTerminal).toBe(state.shown.value);
  if (inTerminal && !isBusy) expect(store.isRunOutdated.value).toBe(inTerminal.cell?.code !== text.value);
}

export class BadDay {
  readonly pick: <Item>(items: readonly Item[]) => Item;
  isOffline = false;
  /** Whether some runs take seconds, or don't start in time. */
  isBusy = true;
  readonly sandbox: CellRuntime;
  readonly store: PageStore;
  /** The programs that are really running. The fake clock stands still for them. */
  readonly #working = new Set<Promise<unknown>>();

  constructor(seed: number, real: CellRuntime) {
    const random = new RandomStream(seed, 'bad day');
    this.pick = <Item>(items: readonly Item[]): Item => items[random.below(items.length)] as Item;
    onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
    stubEmptyWork();
    vi.stubGlobal('window', {});
    vi.stubGlobal('addEventListener', () => {});
    vi.stubGlobal('matchMedia', () => new EventTarget());
    this.sandbox = { ...real, run: (program, options) => this.#run(real, program, options) };
    this.store = new PageStore(new Runtimes(async () => '{ "engine": [] }', 'sandbox', this.sandbox));
  }

  #run(real: CellRuntime, ...[program, options]: Parameters<CellRuntime['run']>): RunningProgram {
    const unstarted = createRunState(program, options, { command() {}, stop() {}, end() {} });
    let run = unstarted.run;
    const start = (): void => {
      const isLate = this.isBusy && this.pick([true, false, false, false, false]);
      const failure: SandboxFailure | false = this.isOffline
        ? { reason: 'download', path: 'engine.js' }
        : isLate && { reason: 'timeout' };
      if (failure)
        return unstarted.failed({ name: 'BrowserError', message: failureMessage(failure), failure });
      run = real.run(program, options);
      const ended = run.exit.then(async (exitCode) => {
        await run.ask({ from: 0, to: 0 });
        this.#working.delete(ended);
        end(exitCode);
      });
      this.#working.add(ended);
    };
    let end: (exitCode: number) => void = () => {};
    const exit = new Promise<number>((resolve) => (end = resolve));
    const timer = setTimeout(start, this.pick(this.isBusy ? [5, 50, 50, 300, 2_500] : [5]));
    void unstarted.run.exit.then(end);
    return {
      ...run,
      exit,
      ask: (question) => exit.then(() => run.ask(question)),
      command: (request, pace) => exit.then(() => run.command(request, pace)),
      kill() {
        clearTimeout(timer);
        run.kill();
        end(exitCodes.killed);
      },
    };
  }

  /** Lets time pass in small steps, and calls `check` after each. */
  async pass(ms: number, check: () => unknown): Promise<void> {
    for (let passed = 0; passed < ms; passed += 100) {
      await vi.advanceTimersByTimeAsync(Math.min(100, ms - passed));
      await vi.dynamicImportSettled();
      await Promise.all(this.#working);
      await check();
    }
  }
}
