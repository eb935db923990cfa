/**
 * Runs the Pods of a Job until enough of them have succeeded, or too many have failed.
 *
 * Each sync checks how the Pods have ended, decides whether the Job is over, and otherwise creates or deletes
 * Pods (job-pods.ts). Then it counts the finished Pods in the status (job-status.ts). Pod changes are batched
 * for a second before they trigger a sync.
 *
 * Source: pkg/controller/job, 1.36.4.
 */

import type { Job } from '../../api/generated/batch-v1.ts';
import type { Pod } from '../../api/generated/core-v1.ts';
import { controllerOf, deepCopy, deepEqual, objectKey } from '../../api/object.ts';
import { isActive, isReady, isTerminating, timeOf } from '../../api/pod-state.ts';
import { type Micros, micros, rfc3339, seconds } from '../../sim/time.ts';
import type { ControllerContext } from '../controller-context.ts';
import { claimObjects, isControlledBy, ownerOf, selects } from '../controller-ref.ts';
import { Expectations } from '../expectations.ts';
import { inParallel } from '../in-parallel.ts';
import { PodControl } from '../pod-control.ts';
import { type BackoffRecord, finishedAt, noFailures, updateBackoffRecord } from './job-back-off.ts';
import { indexOf, isIndexed, parseIndexes } from './job-indexes.ts';
import { allFailures, countDeletion, countedFailures, managePods, stopTracking } from './job-pods.ts';
import { matchPodFailurePolicy, matchSuccessPolicy } from './job-policies.ts';
import { trackStatus } from './job-status.ts';
import {
  hasFailed,
  isFinished,
  isTracked,
  JOB_TRACKING_FINALIZER,
  type JobSync,
  jobCondition,
  trueJobCondition,
} from './job-sync.ts';

const SYNC_BATCH_PERIOD = seconds(1);

export function startController(context: ControllerContext): void {
  const { sim, client, events, watch, queue } = context;
  const control = new PodControl(context);
  const expectations = new Expectations(sim);
  const failures = new Map<string, BackoffRecord>();
  /** The UIDs of Pods whose tracking finalizer, which keeps a Pod until it's counted, is being removed. */
  const removing = new Set<string>();
  /** The uids of Jobs that have finished, although the informer's cache may not show that yet. */
  const finished = new Set<string>();
  const backoff = { first: seconds(1), max: seconds(60) };
  const work = queue({ workers: 5, sync, backoff });
  const orphans = queue({ workers: 1, sync: releaseOrphan, backoff });

  const releasePods = (job: Job): void => {
    for (const pod of pods.values())
      if (isTracked(pod) && isControlledBy(pod, job)) orphans.add(objectKey(pod));
  };
  const jobs = watch<Job>('/apis/batch/v1/jobs', {
    added: work.enqueue,
    updated(before, after) {
      if (isFinished(after)) return releasePods(after);
      const specChanged = before.metadata.generation !== after.metadata.generation;
      work.addAfter(objectKey(after), specChanged ? (0 as Micros) : SYNC_BATCH_PERIOD);
    },
    deleted(job) {
      work.enqueue(job);
      releasePods(job);
    },
  });
  const jobOf = (pod: Pod): Job | undefined => ownerOf(pod, 'Job', jobs);
  const podChanged = (pod: Pod): void => {
    const job = jobOf(pod);
    if (!isTracked(pod)) removing.delete(pod.metadata.uid ?? '');
    if (job && !isFinished(job)) {
      if (pod.metadata.deletionTimestamp) expectations.deletionObserved(objectKey(job), objectKey(pod));
      work.addAfter(objectKey(job), SYNC_BATCH_PERIOD);
    } else if (isTracked(pod)) orphans.add(objectKey(pod));
    if (controllerOf(pod)) return;
    for (const job of jobs.values()) if (selects(job, pod)) work.addAfter(objectKey(job), SYNC_BATCH_PERIOD);
  };
  const pods = watch<Pod>('/api/v1/pods', {
    added(pod) {
      const job = jobOf(pod);
      if (job) expectations.creationObserved(objectKey(job));
      if (job || !controllerOf(pod)) podChanged(pod);
    },
    updated(before, after) {
      const controllerChanged = !deepEqual(controllerOf(before), controllerOf(after));
      if (controllerChanged && jobOf(before)) podChanged(before);
      if (jobOf(after) || isTracked(after)) podChanged(after);
    },
    deleted(pod) {
      removing.delete(pod.metadata.uid ?? '');
      const job = jobOf(pod);
      if (!job) return;
      expectations.deletionObserved(objectKey(job), objectKey(pod));
      work.addAfter(objectKey(job), SYNC_BATCH_PERIOD);
    },
  });

  /** Removes the finalizer from a Pod whose Job has finished or is gone, because the Pod won't be counted. */
  async function releaseOrphan(key: string): Promise<void> {
    const pod = pods.get(key);
    const job = pod && jobOf(pod);
    if (pod && !(job && !isFinished(job))) await stopTracking(context, pod);
  }

  async function sync(key: string): Promise<void> {
    const stored = jobs.get(key);
    if (!stored) {
      expectations.forget(key);
      failures.delete(key);
      return;
    }
    const { managedBy = 'kubernetes.io/job-controller' } = stored.spec ?? {};
    if (managedBy !== 'kubernetes.io/job-controller') return;
    if (isFinished(stored)) {
      failures.delete(key);
      finished.delete(stored.metadata.uid ?? '');
      return;
    }
    if (finished.has(stored.metadata.uid ?? '')) return;
    const expectationsMet = expectations.areMet(key);
    const state = await buildSyncState(key, stored);
    const { job, counts } = state;
    const before = [job.status.active ?? 0, job.status.ready, job.status.terminating];
    if (!job.status.startTime && !job.spec.suspend) job.status.startTime = rfc3339(sim.now);
    state.finished = findFinishCondition(state);
    let error: unknown;
    let changed = false;
    if (state.finished) {
      error = await deleteActive(state);
      // The Job can't finish while a Pod is active, or may still be missing from the cache.
      if (counts.active > 0 || !expectationsMet) state.finished = undefined;
    } else {
      const shouldManagePods = expectationsMet && !job.metadata.deletionTimestamp;
      if (shouldManagePods) error = await managePods({ context, control, expectations, queue: work }, state);
      const { completions = 1 } = job.spec;
      if (state.succeeded >= completions && counts.active === 0) {
        const message = 'Reached expected number of succeeded pods';
        state.finished = jobCondition('SuccessCriteriaMet', 'CompletionsReached', message, sim.now);
      } else if (shouldManagePods) changed = updateSuspendedCondition(job);
    }
    Object.assign(job.status, counts);
    changed ||= !deepEqual(before, [counts.active, counts.ready, counts.terminating]);
    const isOver = await trackStatus(context, state, changed, removing);
    failures.set(key, state.failures);
    if (isOver) {
      finished.add(job.metadata.uid ?? '');
      const { type, reason = '', message = '' } = state.finished ?? {};
      if (type === 'Complete') events.event(stored, 'Normal', 'Completed', 'Job completed');
      else events.event(stored, 'Warning', reason, message);
    }
    if (error) throw error;
  }

  async function buildSyncState(key: string, stored: Job): Promise<JobSync> {
    const owned = await claimObjects(client, stored, pods.values(), { finalizer: JOB_TRACKING_FINALIZER });
    const copy = deepCopy<Job>(stored);
    const job = { ...copy, spec: copy.spec ?? { template: {} }, status: copy.status ?? {} };
    const { succeeded: counted = [], failed: countedFailed = [] } = job.status.uncountedTerminatedPods ?? {};
    const tracked = owned.filter((pod) => isTracked(pod) && !removing.has(pod.metadata.uid ?? ''));
    const fresh = tracked.filter((pod) => !isIndexed(job) || indexOf(pod, job) !== undefined);
    const succeeded = fresh.filter(
      ({ metadata, status }) => status?.phase === 'Succeeded' && !counted.includes(metadata.uid ?? ''),
    );
    const failed = fresh.filter(
      (pod) => hasFailed(pod, job) && !countedFailed.includes(pod.metadata.uid ?? ''),
    );
    const active = owned.filter(isActive);
    const { completions = 0, backoffLimitPerIndex } = job.spec;
    const succeededIndexes = parseIndexes(job.status.completedIndexes, completions);
    const failedIndexes = parseIndexes(job.status.failedIndexes, completions);
    if (isIndexed(job)) {
      for (const pod of tracked)
        if (pod.status?.phase === 'Succeeded') succeededIndexes.add(indexOf(pod, job) ?? 0);
      for (const pod of backoffLimitPerIndex === undefined ? [] : failed)
        if (isIndexFailed(job, pod)) failedIndexes.add(indexOf(pod, job) ?? 0);
    }
    return {
      key,
      job,
      pods: owned,
      active,
      tracked,
      counts: {
        active: active.length,
        ready: active.filter(isReady).length,
        terminating: owned.filter(isTerminating).length,
      },
      succeeded: isIndexed(job)
        ? succeededIndexes.size
        : (job.status.succeeded ?? 0) + counted.length + succeeded.length,
      failed:
        (job.status.failed ?? 0) +
        countedFailed.length +
        failed.filter((pod) => matchPodFailurePolicy(job, pod).counts).length,
      failures: updateBackoffRecord(failures.get(key) ?? noFailures, succeeded, failed),
      succeededIndexes,
      failedIndexes,
      lastFailed:
        backoffLimitPerIndex === undefined
          ? new Map()
          : findLastFailedPods(job, active, failed, new Set([...succeededIndexes, ...failedIndexes])),
      finished: undefined,
    };
  }

  /** Returns the condition that ends the Job, or undefined if the Job continues. */
  function findFinishCondition({ job, pods, failed, succeededIndexes, failedIndexes, key }: JobSync) {
    const { spec, status } = job;
    const { backoffLimit = 6, activeDeadlineSeconds, completions = 0, maxFailedIndexes } = spec;
    const { now } = sim;
    const fails = (reason: string, message: string) => jobCondition('FailureTarget', reason, message, now);
    const known = trueJobCondition(job, 'SuccessCriteriaMet') ?? trueJobCondition(job, 'FailureTarget');
    if (known) return known;
    const verdict = pods
      .map((pod) => hasFailed(pod, job) && matchPodFailurePolicy(job, pod).message)
      .find(Boolean);
    if (verdict) return fails('PodFailurePolicy', verdict);
    if (failed > backoffLimit || hasRestartedTooOften(job, pods))
      return fails('BackoffLimitExceeded', 'Job has reached the specified backoff limit');
    if (activeDeadlineSeconds !== undefined && !spec.suspend) {
      const left = timeOf(status.startTime) + seconds(activeDeadlineSeconds) - now;
      if (left <= 0) return fails('DeadlineExceeded', 'Job was active longer than specified deadline');
      work.addAfter(key, micros(left));
    }
    if (!isIndexed(job)) return undefined;
    if (maxFailedIndexes !== undefined && failedIndexes.size > maxFailedIndexes) {
      const message = 'Job has exceeded the specified maximal number of failed indexes';
      return fails('MaxFailedIndexesExceeded', message);
    }
    if (failedIndexes.size > 0 && failedIndexes.size + succeededIndexes.size >= completions)
      return fails('FailedIndexes', 'Job has failed indexes');
    const message = matchSuccessPolicy(job, succeededIndexes);
    return message === undefined
      ? undefined
      : jobCondition('SuccessCriteriaMet', 'SuccessPolicy', message, now);
  }

  async function deleteActive({ key, job, active, counts }: JobSync): Promise<unknown> {
    const tasks = active.map((pod) => async () => {
      await control.delete(pod, job);
      countDeletion(counts, pod);
    });
    return (await inParallel(sim, `job-controller ${key}`, tasks))[0];
  }

  function updateSuspendedCondition(job: JobSync['job']): boolean {
    const { status, spec } = job;
    const before = status.conditions?.find(({ type }) => type === 'Suspended');
    const isSuspended = spec.suspend === true;
    if ((before?.status === 'True') === isSuspended) return false;
    const [reason, message] = isSuspended ? ['JobSuspended', 'Job suspended'] : ['JobResumed', 'Job resumed'];
    const condition = jobCondition('Suspended', reason, message, sim.now, isSuspended ? 'True' : 'False');
    const conditions = status.conditions ?? [];
    status.conditions = before
      ? conditions.map((one) => (one === before ? condition : one))
      : [...conditions, condition];
    if (isSuspended) delete status.startTime;
    else status.startTime = rfc3339(sim.now);
    events.event(job, 'Normal', isSuspended ? 'Suspended' : 'Resumed', message);
    return true;
  }
}

/** Whether container restarts have reached the Job's backoffLimit. They only count with `OnFailure`. */
function hasRestartedTooOften({ spec }: Job, pods: readonly Pod[]): boolean {
  if (spec?.template.spec?.restartPolicy !== 'OnFailure') return false;
  const restarts = pods
    .filter(({ status }) => status?.phase === 'Running' || status?.phase === 'Pending')
    .flatMap(({ status }) => [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])])
    .reduce((sum, { restartCount }) => sum + restartCount, 0);
  return restarts >= Math.max(1, spec.backoffLimit ?? 6);
}

const isIndexFailed = (job: Job, pod: Pod): boolean => {
  const { action, counts } = matchPodFailurePolicy(job, pod);
  return action === 'FailIndex' || (counts && countedFailures(pod) >= (job.spec?.backoffLimitPerIndex ?? 0));
};

/** Returns the most recently failed Pod of each index that still needs a replacement Pod. */
function findLastFailedPods(job: Job, active: Pod[], failed: Pod[], done: Set<number>): Map<number, Pod> {
  const busy = new Set(active.map((pod) => indexOf(pod, job)));
  const last = new Map<number, Pod>();
  for (const pod of failed) {
    const index = indexOf(pod, job) ?? 0;
    const other = last.get(index);
    if (busy.has(index) || done.has(index)) continue;
    if (!other || (allFailures(pod) >= allFailures(other) && finishedAt(pod) >= finishedAt(other)))
      last.set(index, pod);
  }
  return last;
}
