/** Runs a card's program through the store, and puts the result on the card. */

import { batch } from '@preact/signals';
import { idle } from '../../base/dom/first-interaction.ts';
import { load, preload } from '../../base/loading/load.ts';
import { throwIfNotRun } from '../../state/run/outcome.ts';
import type { PageRun } from '../../state/run/run.ts';
import type { Ticket } from '../../state/run/run-service.ts';
import type { Cell } from './cell.ts';
import { loadScanner } from './load-scanner.ts';
import type { RunOptions } from './runs.ts';

const loadExplain = () => import('./explain.ts');

/** The code that starts a run. It needs the scanner, so it loads with the scanner instead of with the page. */
let starter: typeof import('./start-run.ts') | undefined;

async function loadStarter(): Promise<NonNullable<typeof starter>> {
  [starter] = await Promise.all([import('./start-run.ts'), loadScanner()]);
  return starter;
}

/** Runs the card's current text, and resolves when the card shows the result. Only the run service calls this. */
export async function runCell(cell: Cell, options: RunOptions, running: Ticket): Promise<void> {
  cell.showStatusText('Running…', 'running');
  const explaining = load('the output', loadExplain);
  const run = await start(cell, options, running.signal);
  const explain = await explaining;
  if (run) await explain.prepareResult(run);
  if (cell.runs.running.peek() !== running) return;
  cell.state.didNotStart.value = !run;
  const refusal = options.from && run?.outputs.find(({ kind }) => kind === 'error');
  if (refusal && refusal.kind === 'error' && refusal.error.name === 'ForkRefused') {
    await runCell(cell, {}, running);
    return cell.showStatusText(`${refusal.error.message} It ran from the beginning instead.`, 'failed');
  }
  // Our own failure only shows if the second try has it, too.
  if (run && !running.isRetry) throwIfNotRun(run);
  if (run) {
    batch(() => {
      const isByReader = running.signal.aborted || cell.store.isLatest(cell.state);
      cell.showStatus({ ...explain.statusOf(run, isByReader), isOfRun: true });
      // Skip the result of a run that was interrupted by the next change to a picture control, to avoid
      // flicker.
      if (run.purpose === 'control' && run.status === 'stopped' && !running.signal.aborted) return;
      explain.showResult(cell, run);
    });
    void explain.explainAdmission(cell, run).catch(console.warn);
    void explain.markFileProblems(cell, run).catch(console.warn);
    await explain.checkExercise(cell, run);
    await explain.revealFailedCall(cell, run);
    explain.compareWithBook(cell, run);
  }
  if (run) throwIfNotRun(run);
  // Preload the rest of the engine when idle, in case the reader goes offline before the next run.
  void idle().then(() => Promise.allSettled([cell.store.runtimes.warmEngine(), explain.loadComparison()]));
}

/** Runs the program to its end. Returns undefined if it was canceled, or can't run (the card then says why). */
async function start(cell: Cell, options: RunOptions, signal: AbortSignal): Promise<PageRun | undefined> {
  if (!starter || options.purpose === 'control') {
    // A control doesn't compete with the warm-up, whose worker it's going to use.
    await Promise.all([
      starter ?? load('the output', loadStarter),
      options.purpose === 'control' && cell.store.runner.warmedUp,
    ]);
    // In the meantime, the reader may have pressed Stop, or opened a link.
    if (signal.aborted || cell.origin.peek().waitsForRun) {
      if (cell.runs.running.peek()?.signal === signal) cell.showStatus(undefined);
      return undefined;
    }
  }
  return starter?.startRun(cell, options, signal);
}

/** Preloads what the first run needs, without booting a WebContainer. */
export async function warmCell(cell: Cell): Promise<void> {
  const { source, store } = cell;
  await preload(
    () => store.runtimes.warm(source.key),
    // Request this module now, or it would arrive a round trip after explain.ts.
    () => import('./edited-result.ts'),
    async () => {
      const { checksOf, loadEditedResult } = await loadExplain();
      await Promise.all([loadEditedResult(), source.check && checksOf(source.check)]);
    },
    () => loadStarter().then(async ({ needsNode, loadNodeRuntime }) => needsNode(cell) && loadNodeRuntime()),
  );
}
