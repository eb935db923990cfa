/** The programs that a step's picture draws: its card's, and the copies in its text. */

import { needsNode } from '../../../runtime/needs-node.ts';
import { BOOK_RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';
import { idle } from '../../base/dom/first-interaction.ts';
import type { CloseUp } from '../../pictures/close-ups/close-up.ts';
import type { StepProgram } from '../../pictures/close-ups/close-up-state.ts';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import { differsOnlyInSettings } from '../../pictures/close-ups/settings.ts';
import { type BuiltWhatIf, StepRuns } from '../../pictures/close-ups/step-runs.ts';
import type { ClusterSource } from '../../state/run/page-store.ts';
import type { Cell } from '../cell/cell.ts';
import { programWith } from '../cell/source.ts';
import { bookRequest } from './book-request.ts';
import { warmProgram } from './warm-program.ts';

export function runsOfPage(
  closeUp: CloseUp,
  cell: Cell,
  scene: Scene,
  whatIfs: readonly BuiltWhatIf[],
): StepRuns {
  const { store, source } = cell;
  const warm = warmProgram(cell);
  return new StepRuns({
    closeUp,
    store,
    scene,
    whatIfs,
    card: programOf(cell, warm),
    async runCopy(key, text, timeoutMs = BOOK_RUN_TIMEOUT_MS) {
      await warm;
      // A copy is sure to have a cluster, so it can take over the worker in which the engine is warmest.
      store.end();
      void store.runtimes.warmParts(source.key);
      await store.start({ ...bookRequest(source, text, key), trigger: 'control', timeoutMs });
      // The reader may be offline by the time they move the next control.
      void idle().then(() => Promise.allSettled([store.runtimes.warmEngine()]));
    },
  });
}

/** The terminal and the map get the cluster of the run that the picture shows. */
export const clustersOf = (runs: StepRuns, { source, origin }: Cell): Required<ClusterSource> => ({
  isLeftBehind: (run) => origin.peek().kind !== 'submission' && runs.isLeftBehind(run),
  firstRun() {
    const [part, code] = [runs.part.peek(), runs.state.peek().program.peek()];
    if (origin.peek().kind === 'submission' || needsNode(programWith(source, code).files))
      return bookRequest(source, source.original, '#ending');
    return bookRequest(source, code, part === 'card' ? source.key : part);
  },
});

/** @param warm resolves when a run no longer has to compete with the one that warms the engine */
export function programOf(cell: Cell, warm: Promise<void>): StepProgram {
  const { original } = cell.source;
  return {
    original,
    async change(change, reason, shown) {
      await cell.keep();
      // Code from a link only runs when the reader presses Run, so until then a control starts from the picture's program.
      const isUnseen =
        cell.origin.peek().waitsForRun && !differsOnlyInSettings(cell.text.peek(), shown, cell.places.peek());
      const text = change(isUnseen ? shown : cell.text.peek());
      cell.allowRuns();
      if (text !== cell.text.peek()) await cell[reason === 'reset' ? 'write' : 'change'](text, reason);
      cell.cancelRerun();
    },
    run: (timeoutMs) => warm.then(() => cell.run({ trigger: 'control', timeoutMs })),
  };
}
