/**
 * The exponential backoff before a Job's failed Pod is replaced: 10 seconds at first, doubling up to 10
 * minutes. A successful Pod resets it. Source: pkg/controller/job/backoff_utils.go, 1.36.4.
 */
import type { Pod } from '../../api/generated/core-v1.ts';
import { timeOf } from '../../api/pod-state.ts';
import { type Micros, micros, seconds } from '../../sim/time.ts';

const INITIAL_BACKOFF = seconds(10);
const MAX_BACKOFF = seconds(600);

export interface BackoffRecord {
  readonly count: number;
  readonly lastAt: Micros;
}

export const noFailures: BackoffRecord = { count: 0, lastAt: 0 as Micros };

/**
 * When the Pod's last container exited. Falls back to when the Pod became unready, was deleted or was
 * created.
 */
export function finishedAt({ metadata, status }: Pod): Micros {
  const ends = (status?.containerStatuses ?? []).map(({ state }) => state?.terminated?.finishedAt);
  if (ends.length > 0 && ends.every((end) => end !== undefined))
    return Math.max(...ends.map(timeOf)) as Micros;
  const unready = status?.conditions?.find(({ type, status }) => type === 'Ready' && status === 'False');
  if (unready?.lastTransitionTime) return timeOf(unready.lastTransitionTime);
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, creationTimestamp } = metadata;
  return deletionTimestamp
    ? micros(timeOf(deletionTimestamp) - seconds(deletionGracePeriodSeconds))
    : timeOf(creationTimestamp);
}

/** Adds newly finished Pods to the failure record `before`. Only failures since the last success count. */
export function updateBackoffRecord(
  before: BackoffRecord,
  succeeded: readonly Pod[],
  failed: readonly Pod[],
): BackoffRecord {
  const lastSuccess = Math.max(Number.NEGATIVE_INFINITY, ...succeeded.map(finishedAt));
  const later = failed.map(finishedAt).filter((at) => at > lastSuccess);
  const { count, lastAt } = succeeded.length > 0 ? noFailures : before;
  return { count: count + later.length, lastAt: Math.max(lastAt, ...later) as Micros };
}

export function remainingBackOff({ count, lastAt }: BackoffRecord, now: Micros): Micros {
  if (count === 0) return 0 as Micros;
  let delay: number = INITIAL_BACKOFF;
  for (let failure = 1; failure < count && delay < MAX_BACKOFF; failure++) delay *= 2;
  return micros(Math.max(0, lastAt + Math.min(delay, MAX_BACKOFF) - now));
}
