/** Which run a workbench draws: the last one that worked. A run's first days only appear if the others take long. */
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import { busyDayIn } from './words.ts';

export const SLOW_DAYS_MS = 2_000;

/** @param hasError whether the run in the state's scene has an error */
export function goodScene(
  state: Pick<CloseUpState, 'scene' | 'isFillingIn'>,
  hasError: () => boolean,
): ReadonlySignal<Scene> {
  const isSlow = signal(false);
  effect(() => {
    isSlow.value = false;
    const timer = state.isFillingIn.value ? setTimeout(() => (isSlow.value = true), SLOW_DAYS_MS) : undefined;
    return () => clearTimeout(timer);
  });
  let last = state.scene.peek();
  let worked = last;
  return computed(() => {
    if (state.isFillingIn.value && !isSlow.value) return last;
    const { day, table } = busyDayIn(state.scene.value);
    const hasAnswers = table && !table.failure && table.rows.length > 0;
    const isDrawn = day ? !day.error : hasAnswers || !hasError();
    last = isDrawn ? state.scene.value : worked;
    if (!state.isFillingIn.value && !hasError()) worked = last;
    return last;
  });
}
