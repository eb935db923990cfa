/** The goals, exercises and mysteries whose solution the reader opened before solving them. */
import { pageProgress, saveUsedSolutions } from './progress.ts';

/**
 * Records that the reader opened the solution for the progress key `cell`, unless they'd already solved it.
 */
export function noteUsedSolution(cell: string): void {
  const { marker, usedSolutions: used } = pageProgress();
  if (cell in marker.peek().solved || used.peek().includes(cell)) return;
  saveUsedSolutions([...used.peek(), cell]);
}
