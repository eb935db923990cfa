/** Saves each goal that the reader reaches with the card's program. Someone else's code doesn't count. */
import { computed, type ReadonlySignal } from '@preact/signals';
import { goalKey } from '../../../explain/progress-keys.ts';
import type { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import { noteSolved } from '../../state/saved-work/note-progress.ts';
import { isForeign, type Origin } from '../../state/saved-work/origin.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';

/**
 * Starts saving goals, and returns whether each has ever been reached. `name` is the step's ID, such as
 * `score`.
 */
export function saveGoals(
  name: string,
  state: CloseUpState,
  origin: ReadonlySignal<Origin>,
): ReadonlySignal<readonly boolean[]> {
  const step = Number(document.querySelector('main')?.dataset['step'] ?? 0);
  const keys = state.closeUp.goals.map(({ number }, index) => goalKey(name, number ?? index + 1));
  for (const [index, key] of keys.entries())
    computed(() => state.metGoals.value[index]).subscribe(
      (isMet) => isMet && !isForeign(origin.peek()) && noteSolved(key, step),
    );
  return computed(() => keys.map((key) => key in pageProgress().marker.value.solved));
}
