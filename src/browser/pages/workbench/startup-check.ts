/** Checks the table's changed Pods once the table is on the screen. The next edit cancels the check. */
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { Startup, StartupQuestion } from '../../../explain/admission/startup/check.ts';
import type { Table } from '../../pictures/close-ups/steps/admission/rows.ts';
import type { Startups } from '../../pictures/close-ups/steps/admission/startups.ts';

/** Resolves to one result for each Pod, or rejects. */
export type CheckPods = (question: StartupQuestion, signal: AbortSignal) => Promise<Startup[]>;

/** This many Pods are checked unasked. The others follow in batches of the same size. */
const BATCH = 10;

/** @param isCurrent the table is about the text in the editor */
export function checkStartups(
  table: ReadonlySignal<Table | undefined>,
  isCurrent: ReadonlySignal<boolean>,
  check: CheckPods,
): ReadonlySignal<Startups> {
  const rows = computed(
    () => table.value?.rows.flatMap(({ title, pod }) => (pod ? { title, pod } : [])) ?? [],
  );
  // Opening a row makes a new table, and many edits leave the Pods as they were. Neither starts the check over.
  const key = computed(() => JSON.stringify([rows.value, table.value?.provided]));
  const progress = computed(() => ({
    key: key.value,
    wanted: signal(BATCH),
    found: signal<readonly Startup[]>([]),
    hasFailed: signal(false),
  }));
  const isRunning = computed(() => {
    const { wanted, found, hasFailed } = progress.value;
    return (
      isCurrent.value && !hasFailed.value && found.value.length < Math.min(wanted.value, rows.value.length)
    );
  });
  effect(() => {
    if (!isRunning.value) return undefined;
    const { found, hasFailed } = progress.value;
    const earlier = found.value;
    const pods = rows
      .peek()
      .slice(earlier.length, earlier.length + BATCH)
      .map(({ pod }) => pod);
    const controller = new AbortController();
    check({ pods, provided: table.peek()?.provided ?? [] }, controller.signal).then(
      (results) => {
        if (!controller.signal.aborted) found.value = [...earlier, ...results];
      },
      () => {
        if (!controller.signal.aborted) hasFailed.value = true;
      },
    );
    return () => controller.abort();
  });
  return computed((): Startups => {
    const { wanted, found, hasFailed } = progress.value;
    const checkAll = (): void => {
      wanted.value = Number.POSITIVE_INFINITY;
      hasFailed.value = false;
    };
    return {
      results: new Map(found.value.map((result, index) => [`${rows.value[index]?.title}`, result])),
      status: hasFailed.value ? 'failed' : isRunning.value ? 'running' : 'idle',
      ...(isCurrent.value && { checkAll }),
    };
  });
}
