/** Which submissions and goals belong to the workshop's contest. People write their plugins on the Score workbench. */
import { goalKey } from '../../explain/progress-keys.ts';
import type { Submission } from './shared-code.ts';

export const CONTEST_CELL = 'workbench/score.ts';
/**
 * The Score step's card. It also counts, because some saved classes have their entries on it.
 */
export const LESSON_CELL = 'steps/score.ts';
const LESSON_GOAL = goalKey('score', 1);

/** Whether a task is one of the Score workbench's goals, which the contest replaces during a class. */
export const isContestGoal = (task = ''): boolean => task.startsWith('goals/score/') && task !== LESSON_GOAL;

/** Whether a submission is a contest entry. Code sent for help, or for the Score step's own goal, isn't. */
export const isForContest = ({ cell, task, purpose }: Submission): boolean =>
  purpose !== 'help' && (cell === CONTEST_CELL || (cell === LESSON_CELL && task !== LESSON_GOAL));

/** Returns each participant's contest entry. If they've sent both cards, the workbench's takes priority. */
export function selectContestEntries(submissions: readonly Submission[]): Submission[] {
  const entries = submissions.filter(isForContest);
  const priority = ({ cell }: Submission): number => Number(cell === CONTEST_CELL);
  return entries.filter(
    (entry) =>
      !entries.some((other) => other.participant === entry.participant && priority(other) > priority(entry)),
  );
}
