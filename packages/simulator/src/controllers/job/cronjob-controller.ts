/** Creates a Job whenever the schedule of a CronJob says so, and deletes old ones. Source: pkg/controller/cronjob, 1.36.4. */

import { type CronSchedule, nextTime, parseCronSchedule } from '../../api/cron-schedule.ts';
import type { CronJob, CronJobStatus, Job } from '../../api/generated/batch-v1.ts';
import { deepCopy, deepEqual } from '../../api/object.ts';
import { objectReference } from '../../api/object-reference.ts';
import { timeOf } from '../../api/pod-state.ts';
import { isNamespaceTerminating, StatusError } from '../../api/status.ts';
import { EPOCH_SECONDS, type Micros, millis, rfc3339, seconds } from '../../sim/time.ts';
import { type ControllerContext, onAddOrUpdate, onAnyChange } from '../controller-context.ts';
import { controllerRef, isControlledBy, ownerOf } from '../controller-ref.ts';
import { pathOf, updateStatus } from '../object-requests.ts';
import { findLastDueRun, formatZonedTime } from './cron-times.ts';
import { isFinished, trueJobCondition } from './job-sync.ts';

/** Added to each wait, so that the next sync comes just after the scheduled time. */
const NEXT_SCHEDULE_DELTA = millis(100);
const SCHEDULED_TIME_ANNOTATION = 'batch.kubernetes.io/cronjob-scheduled-timestamp';

export function startController({ sim, client, events, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 5, sync });
  const cronJobs = watch<CronJob>('/apis/batch/v1/cronjobs', onAddOrUpdate(work.enqueue));
  const enqueueOwner = (job: Job): void => {
    const owner = ownerOf(job, 'CronJob', cronJobs);
    if (owner) work.enqueue(owner);
  };
  const jobs = watch<Job>('/apis/batch/v1/jobs', onAnyChange(enqueueOwner));

  async function sync(key: string): Promise<void> {
    const stored = cronJobs.get(key);
    if (!stored) return;
    const cronJob = deepCopy<CronJob>(stored);
    const status = (cronJob.status ??= {});
    const ownedJobs = [...jobs.values()].filter((job) => isControlledBy(job, cronJob));
    await deleteOldJobs(cronJob, status, ownedJobs);
    recordJobOutcomes(cronJob, status, ownedJobs);
    const after = cronJob.metadata.deletionTimestamp ? undefined : await schedule(cronJob, status);
    if (!deepEqual(status, stored.status ?? {})) await updateStatus(client, cronJob, status);
    if (after !== undefined) work.addAfter(key, after);
  }

  async function deleteOldJobs(
    cronJob: CronJob,
    status: CronJobStatus,
    ownedJobs: readonly Job[],
  ): Promise<void> {
    const { spec } = cronJob;
    const limits = { Complete: spec?.successfulJobsHistoryLimit, Failed: spec?.failedJobsHistoryLimit };
    // `~` sorts after every timestamp, so Jobs that never started come last.
    const sortKey = ({ status, metadata }: Job): string => `${status?.startTime ?? '~'} ${metadata.name}`;
    for (const [type, limit] of Object.entries(limits)) {
      const ended = ownedJobs.filter((job) => trueJobCondition(job, type));
      const oldestFirst = ended.sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
      const surplus = limit === undefined ? 0 : Math.max(0, ended.length - limit);
      for (const job of oldestFirst.slice(0, surplus)) await deleteJob(cronJob, status, job);
    }
  }

  async function deleteJob(cronJob: CronJob, status: CronJobStatus, job: Job): Promise<boolean> {
    try {
      const options = { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: 'Background' };
      await client.delete(pathOf(job), options);
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      events.event(cronJob, 'Warning', 'FailedDelete', `Deleted job: ${error.message}`);
      return false;
    }
    removeActive(status, job.metadata.uid);
    events.event(cronJob, 'Normal', 'SuccessfulDelete', `Deleted job ${job.metadata.name}`);
    return true;
  }

  /** Updates the list of active Jobs, and the time of the last success. */
  function recordJobOutcomes(cronJob: CronJob, status: CronJobStatus, ownedJobs: readonly Job[]): void {
    for (const job of ownedJobs) {
      const { uid, name } = job.metadata;
      const isListed = status.active?.some((active) => active.uid === uid) ?? false;
      if (!isFinished(job)) {
        if (isListed) continue;
        const message = `Saw a job that the controller did not create or forgot: ${name}`;
        events.event(cronJob, 'Warning', 'UnexpectedJob', message);
        continue;
      }
      const outcome = trueJobCondition(job, 'Complete') ? 'Complete' : 'Failed';
      if (isListed) {
        removeActive(status, uid);
        const message = `Saw completed job: ${name}, condition: ${outcome}`;
        events.event(cronJob, 'Normal', 'SawCompletedJob', message);
      }
      const { completionTime = '' } = job.status ?? {};
      if (outcome === 'Complete' && completionTime > (status.lastSuccessfulTime ?? ''))
        status.lastSuccessfulTime = completionTime;
    }
    for (const { uid, name } of status.active ?? []) {
      if (ownedJobs.some(({ metadata }) => metadata.uid === uid)) continue;
      removeActive(status, uid);
      events.event(cronJob, 'Normal', 'MissingJob', `Active job went missing: ${name}`);
    }
  }

  /** Creates a Job if one is due. Returns the delay until the next scheduled run. */
  async function schedule(cronJob: CronJob, status: CronJobStatus): Promise<Micros | undefined> {
    const { spec, metadata } = cronJob;
    if (!spec || spec.suspend) return undefined;
    const times = parseCronSchedule(spec.timeZone ? `TZ=${spec.timeZone} ${spec.schedule}` : spec.schedule);
    const now = EPOCH_SECONDS + sim.now / 1_000_000;
    if (nextTime(times, now) === undefined) {
      const message = `invalid schedule: ${spec.schedule} : time difference between two schedules is less than 1 second`;
      events.event(cronJob, 'Warning', 'InvalidSchedule', message);
      return undefined;
    }
    const since = EPOCH_SECONDS + timeOf(status.lastScheduleTime ?? metadata.creationTimestamp) / 1_000_000;
    const { startingDeadlineSeconds = Number.POSITIVE_INFINITY } = spec;
    const { time, tooMany } = findLastDueRun(times, Math.max(since, now - startingDeadlineSeconds), now);
    if (tooMany) {
      const message =
        'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew';
      events.event(cronJob, 'Warning', 'TooManyMissedTimes', message);
    }
    if (time === undefined) return delayUntilNextRun(times, since, now);
    const name = `${metadata.name}-${Math.floor(time / 60)}`;
    const isKnown = status.active?.some((active) => active.name === name) || since === time;
    if (!isKnown && (await applyConcurrencyPolicy(cronJob, status)))
      await startJob(cronJob, status, name, times, time);
    return delayUntilNextRun(times, time, now);
  }

  /** Applies the concurrency policy to Jobs that are still running. Returns whether a new Job may start. */
  async function applyConcurrencyPolicy(cronJob: CronJob, status: CronJobStatus): Promise<boolean> {
    const { concurrencyPolicy } = cronJob.spec ?? {};
    const { active = [] } = status;
    if (concurrencyPolicy === 'Forbid' && active.length > 0) {
      const message = 'Not starting job because prior execution is running and concurrency policy is Forbid';
      events.event(cronJob, 'Normal', 'JobAlreadyActive', message);
      return false;
    }
    if (concurrencyPolicy !== 'Replace') return true;
    for (const { name, namespace } of active) {
      const job = jobs.get(`${namespace}/${name}`);
      if (job && !(await deleteJob(cronJob, status, job))) return false;
    }
    return true;
  }

  async function startJob(
    cronJob: CronJob,
    status: CronJobStatus,
    name: string,
    times: CronSchedule,
    time: number,
  ): Promise<void> {
    const { namespace } = cronJob.metadata;
    const { metadata: { labels, annotations } = {}, spec } = cronJob.spec?.jobTemplate ?? {};
    const path = `/apis/batch/v1/namespaces/${namespace}/jobs`;
    let job: Job;
    try {
      job = await client.create<Job>(path, {
        kind: 'Job',
        apiVersion: 'batch/v1',
        metadata: {
          name,
          namespace,
          ...(labels && { labels }),
          annotations: { ...annotations, [SCHEDULED_TIME_ANNOTATION]: formatZonedTime(times, time) },
          ownerReferences: [controllerRef(cronJob)],
        },
        spec,
      });
      events.event(cronJob, 'Normal', 'SuccessfulCreate', `Created job ${name}`);
    } catch (error) {
      if (!(error instanceof StatusError) || isNamespaceTerminating(error)) throw error;
      if (error.status.reason !== 'AlreadyExists') {
        events.event(cronJob, 'Warning', 'FailedCreate', `Error creating job: ${error.message}`);
        throw error;
      }
      job = await client.get<Job>(`${path}/${name}`);
      if (!isControlledBy(job, cronJob)) return;
    }
    status.active = [...(status.active ?? []), objectReference(job)];
    status.lastScheduleTime = rfc3339(seconds(time - EPOCH_SECONDS));
  }
}

function removeActive(status: CronJobStatus, uid: string | undefined): void {
  const active = (status.active ?? []).filter((reference) => reference.uid !== uid);
  if (active.length > 0) status.active = active;
  else delete status.active;
}

function delayUntilNextRun(schedule: CronSchedule, after: number, now: number): Micros | undefined {
  const next = nextTime(schedule, after);
  return next === undefined
    ? undefined
    : ((Math.max(0, next - now) * 1_000_000 + NEXT_SCHEDULE_DELTA) as Micros);
}
