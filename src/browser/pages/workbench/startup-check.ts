/**
 * Checks in the background whether the Pods that the reader's webhook or policy changed still start. An edit
 * cancels the check.
 */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { StartupQuestion, StartupResult } from '../../../explain/admission/startup/check.ts';
import type { TrialTable } from '../../pictures/close-ups/steps/admission/rows.ts';
import type { Startups } from '../../pictures/close-ups/steps/admission/startups.ts';
import type { RunService } from '../../state/run/run-service.ts';

/** Checks whether a batch of Pods starts. Resolves to one result for each Pod, or rejects. */
export type CheckPods = (question: StartupQuestion, signal: AbortSignal) => Promise<StartupResult[]>;

/** The number of Pods per batch. The first batch is checked automatically, and the rest on request. */
const BATCH_SIZE = 10;
/** The delay before a check, which lets the table render first. */
const PAUSE_MS = 200;

/**
 * Returns a signal with the results so far. Checks only run while `isCurrent` says that `table` matches the
 * editor.
 */
export function checkStartups(
  service: RunService,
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
  }));
  const isWanted = computed(() => {
    const { wanted, checked } = progress.value;
    return isCurrent.value && checked.value.length < Math.min(wanted.value, rows.value.length);
  });
  let batches = 0;
  const slot = service.want<void>('verdict', () => {
    if (!isWanted.value) return false;
    const { checked } = progress.value;
    const [earlier, provided] = [checked.value, table.peek()?.provided ?? []];
    const pods = rows
      .peek()
      .slice(earlier.length, earlier.length + BATCH_SIZE)
      .map(({ pod }) => pod);
    return {
      key: `${++batches}`,
      pauseMs: PAUSE_MS,
      graceMs: 0,
      async run({ signal }) {
        const results = await check({ pods, provided }, signal);
        if (!signal.aborted) checked.value = [...earlier, ...results];
      },
    };
  });
  return computed((): Startups => {
    const { wanted, checked } = progress.value;
    const checkAll = (): void => {
      wanted.value = Number.POSITIVE_INFINITY;
      slot.retry();
    };
    return {
      results: new Map(checked.value.map((result, index) => [`${rows.value[index]?.title}`, result])),
      status: slot.failure.value ? 'failed' : isWanted.value ? 'running' : 'idle',
      ...(isCurrent.value && { checkAll }),
    };
  });
}
