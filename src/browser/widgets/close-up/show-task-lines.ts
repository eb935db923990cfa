/** Shows the lines that a task asks the reader to change, if the card folds them away. */
import { splitFiles } from '../../../runtime/card-text.ts';
import type { Cell } from '../cell/cell.ts';
import { changedLines } from '../cell/source.ts';

/** How many lines stay in view above the changed one. */
const CONTEXT_LINES = 5;

/** Finds the task's lines by comparing the card's original text with `solved`, which has the answer applied. */
export function showTaskLines({ source, tabs }: Cell, solved: string): void {
  if (tabs.isUnfolded.peek()) return;
  const [line = 0] = changedLines(splitFiles(solved).first, splitFiles(source.original).first);
  const isFoldedAway = source.lines !== undefined && line > source.lines[1];
  // Only the card's first file is ever folded.
  tabs.foldTo((code) =>
    isFoldedAway && !tabs.open.peek() ? [line - CONTEXT_LINES, code.split('\n').length] : undefined,
  );
}
