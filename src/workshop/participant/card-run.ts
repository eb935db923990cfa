/**
 * Tracks one card's runs. The page's latest run isn't enough, since another card or a button may have started
 * it.
 */
import { type ReadonlySignal, signal } from '@preact/signals';
import type { PageRun } from '../../browser/state/run/run.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import type { CellElement } from '../../browser/widgets/cell/cell-element.tsx';
import { draftKeyOf } from '../protocol/chapter-cards.ts';

/** Finds a class's card on this page. A chapter's key finds any chapter's card, as they share their draft. */
export const findCard = (key = ''): Cell | undefined =>
  (document.getElementById(draftKeyOf(key)) as CellElement | null)?.cell;

/**
 * Returns a signal with the last run of the card's text that finished or failed. Ignores terminal commands
 * that are added to that run later.
 */
export function trackCardRun({ store, source, text }: Cell): ReadonlySignal<PageRun | undefined> {
  const cardRun = signal<PageRun | undefined>(undefined);
  store.latest.subscribe((run) => {
    if (run?.status !== 'done' && run?.status !== 'failed') return;
    if (run.id !== cardRun.peek()?.id && run.cell?.key === source.key && run.cell.code === text.peek())
      cardRun.value = run;
  });
  return cardRun;
}
