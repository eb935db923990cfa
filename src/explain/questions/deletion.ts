import type { Pod } from '#engine';
import { isCreation, ofKind, PODS, type Run } from './run.ts';
import { writesOf } from './versions.ts';

/**
 * Cuts the run off just before the last Pod with this name is deleted. Returns `run` itself if it never is.
 */
export function truncateAtDeletion(run: Run, pod: string): Run {
  const writes = writesOf(run, pod);
  const deleted =
    writes
      .slice(writes.findLastIndex(isCreation))
      .find(({ data }) => (data.value as Pod).metadata.deletionTimestamp) ?? removalOf(run, pod);
  return deleted ? { ...run, events: run.events.slice(0, deleted.id - 1) } : run;
}

export const wasDeleted = (run: Run, pod: string): boolean => truncateAtDeletion(run, pod) !== run;

/** The event in which the last Pod with this name leaves etcd. */
export const removalOf = (run: Run, pod: string): { readonly id: number } | undefined =>
  ofKind(run.events.slice(writesOf(run, pod).at(-1)?.id), 'etcd.deleted').find(
    ({ data }) => data.key === PODS + pod,
  );
