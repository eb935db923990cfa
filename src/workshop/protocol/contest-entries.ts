/** Which submissions and goals belong to the workshop's contest. People write their plugins on the Score workbench. */
import { goalKey } from '../../explain/progress-keys.ts';
import type { Submission } from './shared-code.ts';

export const CONTEST_CELL = 'workbench/score.ts';
/** Earlier releases had the contest on this card. */
export const LESSON_CELL = 'steps/score.ts';
const LESSON_GOAL = goalKey('score', 1);

/** In a class, the workbench shows the bills in place of these goals. */
export const isContestGoal = (task = ''): boolean => task.startsWith('goals/score/') && task !== LESSON_GOAL;

/** What someone sent for the lesson's own goal isn't a plugin for the contest. */
export const isForContest = ({ cell, task }: Submission): boolean =>
  cell === CONTEST_CELL || (cell === LESSON_CELL && task !== LESSON_GOAL);

/** Each participant's newest plugin. */
export function contestEntries(submissions: readonly Submission[]): Submission[] {
  const entries = submissions.filter(isForContest);
  const rank = ({ cell }: Submission): number => Number(cell === CONTEST_CELL);
  return entries.filter(
    (entry) => !entries.some((other) => other.participant === entry.participant && rank(other) > rank(entry)),
  );
}
