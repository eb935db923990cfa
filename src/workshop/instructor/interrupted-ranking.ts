/**
 * Resumes a ranking after a reload. The note about it is in sessionStorage, so that only the tab that was
 * running the plugins resumes, and the instructor's other windows don't run them too.
 */
import type { Instructor } from './instructor.ts';

const KEY = 'one-pod.ranking';

/** Notes a running ranking, and stops it. Call this when the page closes. */
export function interruptRanking({ ranking }: Instructor): void {
  try {
    if (ranking.running.peek()) sessionStorage.setItem(KEY, ranking.lastStarted);
  } catch {
    // Without storage, the instructor presses "Run the rest".
  }
  // Closing the page cancels its requests, and their errors mustn't be saved as the plugins' results.
  void ranking.stop();
}

/** Call this once the class's submissions have loaded. */
export async function resumeInterruptedRanking(instructor: Instructor): Promise<void> {
  const interrupted = consumeNote();
  if (interrupted) await instructor.rank(interrupted === 'finale');
}

function consumeNote(): string | null {
  try {
    const note = sessionStorage.getItem(KEY);
    sessionStorage.removeItem(KEY);
    return note;
  } catch {
    return null;
  }
}
