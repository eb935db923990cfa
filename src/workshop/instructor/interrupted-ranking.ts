/**
 * Resumes a ranking after a reload. The note about it is in sessionStorage, so that only the tab that was
 * running the plugins resumes, and the instructor's other windows don't run them too.
 */
import { storedItem } from '../../browser/base/dom/browser-storage.ts';
import type { Instructor } from './instructor.ts';

const note = storedItem('sessionStorage', 'one-pod.ranking');

/** Notes a running ranking, and stops it. Call this when the page closes. */
export function interruptRanking({ ranking }: Instructor): void {
  if (ranking.running.peek()) note.write(ranking.lastStarted);
  // Closing the page cancels its requests, and their errors mustn't be saved as the plugins' results.
  void ranking.stop();
}

/** Call this once the class's submissions have loaded. */
export async function resumeInterruptedRanking(instructor: Instructor): Promise<void> {
  const interrupted = note.read();
  note.write(undefined);
  if (interrupted) await instructor.rank(interrupted === 'finale');
}
