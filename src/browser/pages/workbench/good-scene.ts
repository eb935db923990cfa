/**
 * Chooses the scene (picture data) that a workbench draws, which is from the last run that worked. A
 * scheduler comparison's partial results only appear if it takes longer than `SLOW_DAYS_MS`.
 */
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import { isPartial, workbenchFactsOf } from './workbench-facts.ts';

export const SLOW_DAYS_MS = 2_000;

/**
 * Returns a signal with the scene to draw.
 * @param hasError Whether the run behind `state.scene` has an error.
 * @param isSuperseded Whether a newer run has started, which interrupts a comparison.
 */
export function trackLastGoodScene(
  state: Pick<CloseUpState, 'scene' | 'isFillingIn'>,
  hasError: () => boolean,
  isSuperseded: () => boolean = () => false,
): ReadonlySignal<Scene> {
  const isSlow = signal(false);
  effect(() => {
    isSlow.value = false;
    const timer = state.isFillingIn.value ? setTimeout(() => (isSlow.value = true), SLOW_DAYS_MS) : undefined;
    return () => clearTimeout(timer);
  });
  let last = state.scene.peek();
  let lastGood = last;
  return computed(() => {
    if (state.isFillingIn.value && !isSlow.value) return last;
    const { day, table } = workbenchFactsOf(state.scene.value);
    const hasAnswers = table && !table.failure && table.rows.length > 0;
    const isDrawn = day
      ? !day.error && !(isPartial(state.scene.value) && isSuperseded())
      : hasAnswers || !hasError();
    last = isDrawn ? state.scene.value : lastGood;
    if (!state.isFillingIn.value && !hasError() && !isPartial(last)) lastGood = last;
    return last;
  });
}
