/** The goals, exercises and mysteries whose solution the reader opened before solving them. */
import { pageProgress, saveUsedSolutions } from './progress.ts';

/**
 * Records that the reader opened the solution of the task with the key `cell`, unless it's already solved.
 */
export function noteUsedSolution(cell: string): void {
  const { marker, usedSolutions: used } = pageProgress();
  if (cell in marker.peek().solved || used.peek().includes(cell)) return;
  saveUsedSolutions([...used.peek(), cell]);
}
