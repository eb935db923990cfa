/** The contract between a task and those who read it: the card, the reader's marks, and a class. */

export const TASK_STATES = ['not started', 'trying', 'has an error', 'near miss', 'done'] as const;
export type TaskState = (typeof TASK_STATES)[number];

export interface TaskStatus {
  /** The key of the task's mark, such as `goals/score/1`. */
  readonly key: string;
  readonly state: TaskState;
  /** What the reader has found out, or what's in their way. Backticks mark code. It may quote their files. */
  readonly sentence: string;
}

/** The sentence for a run that ended early without an error, as after Stop. */
export const UNFINISHED = 'The program hasn’t run to its end.';

/** The key of a step's suggested change. Only its own card shows its mark, and a class never hears of it. */
export const WARM_UP = 'warm-up';
