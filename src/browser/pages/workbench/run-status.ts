/** Tracks how the last run of a workbench's card ended, and whether the picture shows that run. */

import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { Workbench } from '../../../explain/workbenches.ts';
import type { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import { firstError } from '../../state/run/run.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { readHookFailure } from './hook-failure.ts';
import { debounceRunError } from './run-error.ts';
import { workbenchFactsOf } from './workbench-facts.ts';

interface Failure {
  readonly headline: string;
  readonly clues?: string;
}

export interface RunStatus {
  /** Whether the card's latest result is newer than the run that the picture shows. */
  readonly isSetAside: ReadonlySignal<boolean>;
  /** The scene of the last finished run, if that run failed and so isn't drawn. */
  readonly failed: ReadonlySignal<Scene | undefined>;
  /** The error to show instead of the result's summary. */
  readonly failure: ReadonlySignal<Failure | undefined>;
  /** The id of the run of the card's current text, once that run has ended. */
  readonly finalRun: ReadonlySignal<number | undefined>;
}

export function createRunStatus(
  { runs, state: { result, current, resultRun, shown }, text }: Cell,
  workbench: Workbench,
  state: CloseUpState,
  drawn: ReadonlySignal<Scene>,
): RunStatus {
  const isSetAside = computed(() => {
    const run = result.value?.run;
    return run !== undefined && run > (shown.value?.id ?? 0);
  });
  const runError = debounceRunError(text, result, isSetAside);
  const finalRun = computed(() =>
    runs.running.value || resultRun.value?.status === 'stopped' ? undefined : current.value?.run,
  );
  const failed = computed(() =>
    state.isFillingIn.value || state.scene.value === drawn.value ? undefined : state.scene.value,
  );
  const failureOfRun = computed((): Failure | undefined => {
    const { day, report } = failed.value && !isSetAside.value ? workbenchFactsOf(failed.value) : {};
    // The card only lists thrown errors. A plugin can also fail by returning an error Status.
    const isListed = firstError(shown.value) !== undefined;
    if (runError.value && workbench.kind !== 'scheduling')
      return readHookFailure(resultRun.peek()) ?? runError.value;
    if (!report || !day?.error || (isListed && !runError.value)) return runError.value;
    return {
      headline: report.headline,
      clues: [...(isListed ? [] : [day?.error]), ...report.caveats].join(' '),
    };
  });
  // Keep showing the failure until the next run has something to draw.
  const failure = signal(failureOfRun.peek());
  effect(() => {
    if (!state.isFillingIn.value) failure.value = failureOfRun.value;
    else if (workbenchFactsOf(drawn.value).day?.repeats === undefined) failure.value = undefined;
  });
  return { isSetAside, failed, failure, finalRun };
}

/**
 * Whether the code won't run until the reader presses Run: it came from a link, or its last run couldn't
 * start.
 */
export function waitsForRun({ text, state, origin, source }: Cell): boolean {
  const hasRun = text.value === (state.output.value?.code ?? source.original);
  return origin.value.waitsForRun ? text.value !== source.original : !hasRun && state.didNotStart.value;
}
