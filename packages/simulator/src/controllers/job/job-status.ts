/**
 * Counts each finished Pod of a Job exactly once, even if the controller crashes midway. It adds the Pod's
 * uid to `status.uncountedTerminatedPods`, removes the Pod's finalizer, and then drops the uid and increments
 * `succeeded` or `failed`.
 * Source: job_controller.go, `trackJobStatusAndRemoveFinalizers`, 1.36.4.
 */

import type { Job } from '../../api/generated/batch-v1.ts';
import type { Pod } from '../../api/generated/core-v1.ts';
import { deepCopy } from '../../api/object.ts';
import { isNotFound } from '../../api/status.ts';
import type { ControllerContext } from '../controller-context.ts';
import { inParallel } from '../in-parallel.ts';
import { pathOf } from '../object-requests.ts';
import { formatIndexes, indexOf, isIndexed, parseIndexes } from './job-indexes.ts';
import { stopTracking } from './job-pods.ts';
import { matchPodFailurePolicy } from './job-policies.ts';
import { hasFailed, type JobSync, jobCondition } from './job-sync.ts';

const UNCOUNTED_MAX = 500;

type Uncounted = { succeeded?: string[]; failed?: string[] };

const sizeOf = ({ succeeded, failed }: Uncounted): number => (succeeded?.length ?? 0) + (failed?.length ?? 0);

/** Counts ended Pods, and returns whether the Job has finished. `changed` says that the status needs a write anyway. */
export async function trackStatus(
  context: ControllerContext,
  sync: JobSync,
  changed: boolean,
  removing: Set<string>,
): Promise<boolean> {
  const uncounted = (sync.job.status.uncountedTerminatedPods ??= {});
  const withFinalizer = new Set(sync.tracked.map(({ metadata }) => metadata.uid ?? ''));
  let dirty = countReleased(sync.job, withFinalizer) || changed;
  const released: Pod[] = [];
  for (const pod of sync.tracked) {
    if (!canRemoveFinalizer(sync, pod)) continue;
    released.push(pod);
    dirty = addUncounted(sync, pod, uncounted) || dirty;
    if (sizeOf(uncounted) >= UNCOUNTED_MAX) break;
  }
  dirty = updateIndexLists(sync) || dirty;
  dirty = addInterimCondition(context, sync) || dirty;
  if (dirty) await writeStatus(context, sync);
  const removals = released.map((pod) => async () => {
    const { uid = '' } = pod.metadata;
    removing.add(uid);
    try {
      await stopTracking(context, pod);
    } catch (error) {
      removing.delete(uid);
      if (!isNotFound(error)) throw error;
    }
    withFinalizer.delete(uid);
  });
  const errors = await inParallel(context.sim, 'job-controller finalizers', removals);
  dirty = countReleased(sync.job, withFinalizer);
  const { status } = sync.job;
  const left = sizeOf(uncounted);
  const { finished } = sync;
  const isOver = errors.length === 0 && finished !== undefined && left === 0 && sync.counts.terminating <= 0;
  if (isOver) {
    status.conditions = [...(status.conditions ?? []).filter(({ type }) => type !== finished.type), finished];
    if (finished.type === 'Complete' && finished.lastTransitionTime)
      status.completionTime = finished.lastTransitionTime;
  }
  if (dirty || isOver) await writeStatus(context, sync);
  if (errors.length > 0) throw errors[0];
  return isOver;
}

/** Writes the status. The sync continues with the version that the API server returns. */
async function writeStatus({ client }: ControllerContext, sync: JobSync): Promise<void> {
  const written = await client.update<Job>(`${pathOf(sync.job)}/status`, withoutEmptyStatusFields(sync.job));
  sync.job = { ...deepCopy<Job>(written), spec: sync.job.spec, status: sync.job.status };
}

/** A copy of the Job without the zeros and empty lists that Go leaves out of the status. */
function withoutEmptyStatusFields(job: JobSync['job']): Job {
  const { active, succeeded, failed, terminating, ready, uncountedTerminatedPods, ...status } = job.status;
  const lists = Object.entries(uncountedTerminatedPods ?? {}).filter(([, uids]) => uids.length > 0);
  return deepCopy<Job>({
    ...job,
    status: {
      ...status,
      ...(active && { active }),
      ...(succeeded && { succeeded }),
      ...(failed && { failed }),
      terminating: terminating ?? 0,
      uncountedTerminatedPods: Object.fromEntries(lists),
      ready: ready ?? 0,
    },
  });
}

/** Moves Pods that have lost their finalizer from the uncounted lists to the counters. Returns whether any moved. */
function countReleased({ status = {} }: Job, withFinalizer: ReadonlySet<string>): boolean {
  const uncounted = status.uncountedTerminatedPods ?? {};
  let changed = false;
  for (const outcome of ['succeeded', 'failed'] as const) {
    const uids = uncounted[outcome] ?? [];
    const left = uids.filter((uid) => withFinalizer.has(uid));
    if (left.length === uids.length) continue;
    status[outcome] = (status[outcome] ?? 0) + uids.length - left.length;
    uncounted[outcome] = left;
    changed = true;
  }
  return changed;
}

function canRemoveFinalizer({ job, finished, lastFailed }: JobSync, pod: Pod): boolean {
  if (job.metadata.deletionTimestamp || finished || pod.status?.phase === 'Succeeded') return true;
  if (!hasFailed(pod, job)) return false;
  const index = indexOf(pod, job);
  return index === undefined || lastFailed.get(index)?.metadata.uid !== pod.metadata.uid;
}

/**
 * Adds a finished Pod to `uncounted`, and returns whether it was added. Skips the successful Pods of an
 * Indexed Job, which counts completed indexes instead.
 */
function addUncounted({ job, finished }: JobSync, pod: Pod, uncounted: Uncounted): boolean {
  const { uid = '' } = pod.metadata;
  if (uncounted.failed?.includes(uid) || uncounted.succeeded?.includes(uid)) return false;
  if (pod.status?.phase === 'Succeeded') {
    if (isIndexed(job)) return false;
    uncounted.succeeded = [...(uncounted.succeeded ?? []), uid];
    return true;
  }
  const fails = hasFailed(pod, job) || (finished !== undefined && finished.type !== 'SuccessCriteriaMet');
  if (!fails || (isIndexed(job) && indexOf(pod, job) === undefined)) return false;
  if (!matchPodFailurePolicy(job, pod).counts) return false;
  uncounted.failed = [...(uncounted.failed ?? []), uid];
  return true;
}

function updateIndexLists({ job, succeededIndexes, failedIndexes }: JobSync): boolean {
  const { status, spec } = job;
  if (!isIndexed(job)) return false;
  const before = [status.completedIndexes ?? '', status.failedIndexes];
  const completed = formatIndexes(succeededIndexes);
  status.succeeded = parseIndexes(completed, spec.completions ?? 0).size;
  if (completed) status.completedIndexes = completed;
  if (spec.backoffLimitPerIndex !== undefined) status.failedIndexes = formatIndexes(failedIndexes);
  return before[0] !== completed || before[1] !== status.failedIndexes;
}

/**
 * Adds the interim condition, FailureTarget or SuccessCriteriaMet, and returns whether it's new. Sets
 * `sync.finished` to the final condition, which is written once all Pods have ended.
 */
function addInterimCondition({ sim }: ControllerContext, sync: JobSync): boolean {
  const { job, finished } = sync;
  if (!finished) return false;
  const { type, reason = '', message = '' } = finished;
  const final = type === 'FailureTarget' ? 'Failed' : type === 'SuccessCriteriaMet' ? 'Complete' : undefined;
  if (final) sync.finished = jobCondition(final, reason, message, sim.now);
  if (!final || job.status.conditions?.some((condition) => condition.type === type)) return false;
  job.status.conditions = [...(job.status.conditions ?? []), finished];
  return true;
}
