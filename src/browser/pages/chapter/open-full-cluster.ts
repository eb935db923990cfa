import { addIndexHtml } from '../../base/dom/page-address.ts';
import { FROM_CHAPTER, saveCarriedCard } from '../../state/run/carried-card.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import type { PicturedRun } from './pictured-run.ts';

/** Opens the card's run on Part 2's first page, with `command` in its terminal. */
export function openFullCluster(
  cell: Cell,
  { files = {}, edited, log }: PicturedRun,
  command?: string,
): void {
  saveCarriedCard({ files, edited, log, command, waitsForRun: cell.origin.peek().waitsForRun });
  location.assign(addIndexHtml(new URL(`../0-prologue/${FROM_CHAPTER}`, location.href)));
}
