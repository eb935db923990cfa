/** Saves each goal that the reader reaches. */
import { computed, type ReadonlySignal } from '@preact/signals';
import { goalKey } from '../../../explain/progress-keys.ts';
import type { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import { meetsGoal } from '../../pictures/close-ups/scene.ts';
import type { TextRun } from '../../pictures/close-ups/text-run.ts';
import { noteSolved } from '../../state/saved-work/note-progress.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';

/** Returns, for each goal, whether it has ever been reached. `name` is the step's, such as `score`. */
export function saveGoals(
  name: string,
  state: CloseUpState,
  { whose }: TextRun,
  isForeign: ReadonlySignal<boolean>,
): ReadonlySignal<readonly boolean[]> {
  const step = Number(document.querySelector('main')?.dataset['step'] ?? 0);
  const { goals } = state.closeUp;
  for (const [index, goal] of goals.entries())
    computed(
      // Neither a button in the text nor someone else's code reaches a goal for the reader.
      () => state.isGoalMet.value && whose.value?.kind !== 'text' && meetsGoal(goal, state.scene.value),
    ).subscribe((isMet) => isMet && !isForeign.peek() && noteSolved(goalKey(name, index + 1), step));
  return computed(() =>
    goals.map((_, index) => goalKey(name, index + 1) in pageProgress().marker.value.solved),
  );
}
