/** The state that the parts of the Job controller share during one sync. */
import type { Job, JobCondition, JobSpec, JobStatus } from '../../api/generated/batch-v1.ts';
import type { Pod } from '../../api/generated/core-v1.ts';
import { type Micros, rfc3339 } from '../../sim/time.ts';
import type { BackoffRecord } from './job-back-off.ts';

/** The finalizer that keeps a Pod until the Job's status has counted it. */
export const JOB_TRACKING_FINALIZER = 'batch.kubernetes.io/job-tracking';

export interface JobSync {
  readonly key: string;
  /** A mutable copy of the Job, whose status the sync updates. */
  job: Job & { spec: JobSpec; status: JobStatus };
  readonly pods: readonly Pod[];
  readonly active: readonly Pod[];
  /** Pods that the status doesn't count yet, and that keep their finalizer until it does. */
  readonly tracked: readonly Pod[];
  /** How many Pods are active, ready and terminating. Updated as this sync creates and deletes Pods. */
  readonly counts: { active: number; ready: number; terminating: number };
  succeeded: number;
  failed: number;
  readonly failures: BackoffRecord;
  readonly succeededIndexes: Set<number>;
  readonly failedIndexes: Set<number>;
  /**
   * The last failed Pod of each index, if the Job has `backoffLimitPerIndex`. Such a Pod keeps its finalizer
   * until its replacement exists.
   */
  readonly lastFailed: ReadonlyMap<number, Pod>;
  finished: JobCondition | undefined;
}

export const isTracked = ({ metadata }: Pod): boolean =>
  metadata.finalizers?.includes(JOB_TRACKING_FINALIZER) ?? false;

/** Whether the Job waits for a terminating Pod to reach the Failed phase before replacing it. */
export const replacesOnlyFailed = ({ spec }: Job): boolean =>
  spec?.podReplacementPolicy === 'Failed' || spec?.podFailurePolicy !== undefined;

/** Whether a Pod has failed. A terminating Pod counts as failed, unless the Job waits for it to end. */
export const hasFailed = ({ metadata, status }: Pod, job: Job): boolean =>
  status?.phase === 'Failed' ||
  (!replacesOnlyFailed(job) && metadata.deletionTimestamp !== undefined && status?.phase !== 'Succeeded');

export const jobCondition = (
  type: string,
  reason: string,
  message: string,
  now: Micros,
  status = 'True',
): JobCondition => {
  const time = rfc3339(now);
  return { type, status, lastProbeTime: time, lastTransitionTime: time, reason, message };
};

export const trueJobCondition = ({ status }: Job, type: string): JobCondition | undefined =>
  status?.conditions?.find((condition) => condition.type === type && condition.status === 'True');

export const isFinished = (job: Job): boolean =>
  (trueJobCondition(job, 'Complete') ?? trueJobCondition(job, 'Failed')) !== undefined;
