/** The goals, exercises and mysteries whose solution the reader opened before solving them. */
import { pageProgress, saveUsedSolutions } from './progress.ts';

/** `cell` is the name under which it's saved as solved. Reading the solution afterward doesn't count. */
export function noteUsedSolution(cell: string): void {
  const { marker, usedSolutions: used } = pageProgress();
  if (cell in marker.peek().solved || used.peek().includes(cell)) return;
  saveUsedSolutions([...used.peek(), cell]);
}
