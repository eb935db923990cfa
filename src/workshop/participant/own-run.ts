/** A card's own run. The page's run may be another card's, or one that a button in the text has started. */
import { type ReadonlySignal, signal } from '@preact/signals';
import type { PageRun } from '../../browser/state/run/run.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';

/** The last run of the card's text that has ended by itself, without the commands that were typed afterward. */
export function followOwnRun({ store, source, text }: Cell): ReadonlySignal<PageRun | undefined> {
  const own = signal<PageRun | undefined>(undefined);
  store.latest.subscribe((run) => {
    if (run?.status !== 'done' && run?.status !== 'failed') return;
    if (run.id !== own.peek()?.id && run.cell?.key === source.key && run.cell.code === text.peek())
      own.value = run;
  });
  return own;
}
