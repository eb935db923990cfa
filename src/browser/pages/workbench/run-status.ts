/** How the card's last run ended, and whether the picture is about that run. */
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { Workbench } from '../../../explain/workbenches.ts';
import type { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import { firstError } from '../../state/run/run.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { hookFailureIn } from './hook-failure.ts';
import { settledTrouble } from './trouble.ts';
import { busyDayIn } from './words.ts';

interface Failure {
  readonly headline: string;
  readonly clues?: string;
}

export interface RunStatus {
  /** The picture doesn't show the run of the card's result. */
  readonly isSetAside: ReadonlySignal<boolean>;
  /** The last run that ended, if it failed and so isn't drawn. */
  readonly failed: ReadonlySignal<Scene | undefined>;
  /** Takes the finding's place. */
  readonly failure: ReadonlySignal<Failure | undefined>;
  /** The run of the card's current text, once it has ended. */
  readonly finalRun: ReadonlySignal<number | undefined>;
}

export function runStatusOf(
  { runs, store, text }: Cell,
  workbench: Workbench,
  state: CloseUpState,
  drawn: ReadonlySignal<Scene>,
): RunStatus {
  const isSetAside = computed(() => {
    const run = runs.result.value?.run;
    return run !== undefined && run > (store.run.value?.id ?? 0);
  });
  const trouble = settledTrouble(text, runs.result, isSetAside);
  const finalRun = computed(() =>
    !runs.running.value && runs.result.value?.code === text.value && store.latest.value?.status !== 'stopped'
      ? runs.result.value.run
      : undefined,
  );
  const failed = computed(() =>
    state.isFillingIn.value || state.scene.value === drawn.value ? undefined : state.scene.value,
  );
  const failureOfRun = computed((): Failure | undefined => {
    const { day, report } = failed.value && !isSetAside.value ? busyDayIn(failed.value) : {};
    // A plugin can also fail by returning an error's Status, which the card doesn't list.
    const isListed = firstError(store.run.value) !== undefined;
    if (trouble.value && workbench.kind !== 'scheduling')
      return hookFailureIn(store.latest.peek()) ?? trouble.value;
    if (!report || (isListed && !trouble.value)) return trouble.value;
    return {
      headline: report.headline,
      clues: [...(isListed ? [] : [day?.error]), ...report.caveats].join(' '),
    };
  });
  // The words stay until the next run has something to draw.
  const failure = signal(failureOfRun.peek());
  effect(() => {
    if (!state.isFillingIn.value) failure.value = failureOfRun.value;
    else if (busyDayIn(drawn.value).day?.repeats === undefined) failure.value = undefined;
  });
  return { isSetAside, failed, failure, finalRun };
}

/** Code from a link, and code whose run couldn't start, don't run by themselves. */
export function waitsForRun({ text, runs, origin, source }: Cell): boolean {
  const hasRun = text.value === (runs.result.value?.code ?? source.original);
  return origin.value.waitsForRun ? text.value !== source.original : !hasRun && runs.didNotStart.value;
}
