/** A step's tasks: the card's suggested change, called the warm-up, and the close-up's goals. */
import { computed } from '@preact/signals';
import { goalKey } from '../../../explain/progress-keys.ts';
import type { Goal } from '../../pictures/close-ups/close-up.ts';
import type { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import { noteWarmUp } from '../../state/saved-work/note-progress.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';
import type { Cell } from '../cell/cell.ts';
import { saveGoals } from './save-goals.ts';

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
  /** Whether the card's current run does the task. */
  isMet(): boolean;
  /** Whether the reader's own code has ever done the task. */
  isSaved(): boolean;
}

/** Lists the tasks of the step `name`, and saves each one that gets done, even if the card shows another. */
export function trackTasks(
  name: string,
  { step, origin }: Cell,
  card: CloseUpState,
  help: readonly GoalHelp[],
): StepTask[] {
  const { closeUp, judgedText, scene, metGoals } = card;
  const savedGoals = saveGoals(name, card, origin);
  const isWarmUpMet = computed(
    () => !!judgedText.value && !!scene.value.facts && !!closeUp.isWarmUpDone?.(scene.value.facts),
  );
  isWarmUpMet.subscribe((isMet) => isMet && !isForeign(origin.peek()) && noteWarmUp(step));
  return [
    {
      id: 'warm-up',
      isMet: () => isWarmUpMet.value,
      isSaved: () => !!pageProgress().marker.value.warmUps?.includes(step),
    },
    ...closeUp.goals.map((goal, index) => ({
      id: goalKey(name, goal.number ?? index + 1),
      goal,
      ...help[index],
      isMet: () => !!metGoals.value[index],
      isSaved: () => !!savedGoals.value[index],
    })),
  ];
}
