/** A step's tasks: the card's suggested change, called the warm-up, and the close-up's goals. */
import { WARM_UP } from '../../../explain/task-status.ts';
import type { CloseUp, Goal } from '../../pictures/close-ups/close-up.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';
import { goalKeysOf } from './goal-tasks.ts';

export interface GoalHelp {
  /** A hint that the reader can ask for. Backticks mark code. */
  readonly hint?: string | undefined;
  /** The card's text with the book's answer. Undefined for the warm-up. */
  readonly solved?: string;
}

export interface StepTask extends GoalHelp {
  /** `warm-up`, or a goal's ID, such as `goals/score/1`. */
  readonly id: string;
  /** Undefined for the warm-up, whose text is in the page. */
  readonly goal?: Goal<unknown>;
  /** Whether the reader's own code has ever done the task. */
  isSaved(): boolean;
}

/** Lists the tasks of the step `name`, starting with the warm-up. */
export function listTasks(
  name: string,
  step: number,
  closeUp: CloseUp,
  help: readonly GoalHelp[],
): StepTask[] {
  const { marker } = pageProgress();
  return [
    { id: WARM_UP, isSaved: () => !!marker.value.warmUps?.includes(step) },
    ...goalKeysOf(name, closeUp).map((id, index) => ({
      id,
      goal: closeUp.goals[index] as Goal<unknown>,
      ...help[index],
      isSaved: () => id in marker.value.solved,
    })),
  ];
}
