/**
 * Checks in the background whether the Pods that the reader's webhook or policy changed still start. An edit
 * cancels the check.
 */
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { StartupQuestion, StartupResult } from '../../../explain/admission/startup/check.ts';
import type { TrialTable } from '../../pictures/close-ups/steps/admission/rows.ts';
import type { Startups } from '../../pictures/close-ups/steps/admission/startups.ts';

/** Checks whether a batch of Pods starts. Resolves to one result for each Pod, or rejects. */
export type CheckPods = (question: StartupQuestion, signal: AbortSignal) => Promise<StartupResult[]>;

/** The number of Pods per batch. The first batch is checked automatically, and the rest on request. */
const BATCH_SIZE = 10;

/**
 * Returns a signal with the results so far. Checks only run while `isCurrent` says that `table` matches the
 * editor.
 */
export function checkStartups(
  table: ReadonlySignal<TrialTable | undefined>,
  isCurrent: ReadonlySignal<boolean>,
  check: CheckPods,
): ReadonlySignal<Startups> {
  const rows = computed(
    () => table.value?.rows.flatMap(({ title, pod }) => (pod ? { title, pod } : [])) ?? [],
  );
  // Key the progress by the Pods' contents, so that a new table with the same Pods doesn't restart the check.
  const key = computed(() => JSON.stringify([rows.value, table.value?.provided]));
  const progress = computed(() => ({
    key: key.value,
    wanted: signal(BATCH_SIZE),
    checked: signal<readonly StartupResult[]>([]),
    hasFailed: signal(false),
  }));
  const isRunning = computed(() => {
    const { wanted, checked, hasFailed } = progress.value;
    return (
      isCurrent.value && !hasFailed.value && checked.value.length < Math.min(wanted.value, rows.value.length)
    );
  });
  effect(() => {
    if (!isRunning.value) return undefined;
    const { checked, hasFailed } = progress.value;
    const earlier = checked.value;
    const pods = rows
      .peek()
      .slice(earlier.length, earlier.length + BATCH_SIZE)
      .map(({ pod }) => pod);
    const controller = new AbortController();
    check({ pods, provided: table.peek()?.provided ?? [] }, controller.signal).then(
      (results) => {
        if (!controller.signal.aborted) checked.value = [...earlier, ...results];
      },
      () => {
        if (!controller.signal.aborted) hasFailed.value = true;
      },
    );
    return () => controller.abort();
  });
  return computed((): Startups => {
    const { wanted, checked, hasFailed } = progress.value;
    const checkAll = (): void => {
      wanted.value = Number.POSITIVE_INFINITY;
      hasFailed.value = false;
    };
    return {
      results: new Map(checked.value.map((result, index) => [`${rows.value[index]?.title}`, result])),
      status: hasFailed.value ? 'failed' : isRunning.value ? 'running' : 'idle',
      ...(isCurrent.value && { checkAll }),
    };
  });
}
