/**
 * Creates the Pods that a Job still needs, and deletes surplus ones. Source: job_controller.go, `manageJob`,
 * 1.36.4.
 */

import type { Container, Pod } from '../../api/generated/core-v1.ts';
import { objectKey } from '../../api/object.ts';
import { isReady, isTerminating } from '../../api/pod-state.ts';
import { isNamespaceTerminating, isNotFound } from '../../api/status.ts';
import type { PodTemplateSpec } from '../../api/types/apps-v1.ts';
import { type Micros, micros, seconds } from '../../sim/time.ts';
import type { ControllerContext } from '../controller-context.ts';
import type { Expectations } from '../expectations.ts';
import { inParallel, slowStart } from '../in-parallel.ts';
import { pathOf } from '../object-requests.ts';
import { buildPodFromTemplate, type PodControl } from '../pod-control.ts';
import type { WorkQueue } from '../work-queue.ts';
import { podsToDelete } from '../workloads/pods-to-delete.ts';
import { finishedAt, remainingBackOff } from './job-back-off.ts';
import { COMPLETION_INDEX_KEY, indexOf, isIndexed } from './job-indexes.ts';
import { matchPodFailurePolicy } from './job-policies.ts';
import { isTracked, JOB_TRACKING_FINALIZER, type JobSync, replacesOnlyFailed } from './job-sync.ts';

const PODS_PER_SYNC_MAX = 500;
const FAILURES = 'batch.kubernetes.io/job-index-failure-count';
const IGNORED_FAILURES = 'batch.kubernetes.io/job-index-ignored-failure-count';
const INDEX_VARIABLE = 'JOB_COMPLETION_INDEX';
/** The maximum length of `generateName`: 63 characters, minus 5 for the random suffix. */
const PREFIX_MAX = 58;

export interface JobPodsOptions {
  readonly context: ControllerContext;
  readonly control: PodControl;
  readonly expectations: Expectations;
  readonly queue: WorkQueue;
}

/** Creates or deletes Pods until the right number is active. Returns the first error. */
export async function managePods(options: JobPodsOptions, sync: JobSync): Promise<unknown> {
  const { job, counts } = sync;
  const { completions, parallelism = 1, suspend } = job.spec;
  const needed = completions === undefined ? wantedWithoutCompletions(sync) : completions - sync.succeeded;
  const wanted = suspend ? 0 : Math.max(0, Math.min(needed, parallelism));
  const surplus = pickSurplusPods(sync, counts.active - wanted, options.context.sim.now);
  if (surplus.length > 0) return deletePods(options, sync, surplus);
  const missing = wanted - counts.active - (replacesOnlyFailed(job) ? counts.terminating : 0);
  if (suspend || missing <= 0) return undefined;
  return createPods(options, sync, Math.min(missing, PODS_PER_SYNC_MAX));
}

/**
 * How many Pods should be active in a Job without `completions`. Once a Pod has succeeded, no new ones start.
 */
const wantedWithoutCompletions = ({ job, succeeded, counts }: JobSync): number =>
  succeeded > 0 ? counts.active : (job.spec.parallelism ?? 1);

/** Picks `count` Pods to delete. Pods with a duplicate or invalid index are always included. */
function pickSurplusPods({ job, active }: JobSync, count: number, now: Micros): readonly Pod[] {
  const byIndex = new Map<number, Pod>();
  const invalid: Pod[] = [];
  for (const pod of isIndexed(job) ? active : []) {
    const index = indexOf(pod, job);
    const other = index === undefined ? undefined : byIndex.get(index);
    if (index === undefined) invalid.push(pod);
    else if (!other) byIndex.set(index, pod);
    else {
      const [worse] = podsToDelete([other, pod], [], 1, now);
      invalid.push(worse as Pod);
      byIndex.set(index, worse === pod ? other : pod);
    }
  }
  const left = active.filter((pod) => !invalid.includes(pod));
  const more = count - invalid.length;
  return [...invalid, ...(more > 0 ? podsToDelete(left, [], more, now) : [])].slice(0, PODS_PER_SYNC_MAX);
}

async function deletePods(
  { context, control, expectations }: JobPodsOptions,
  { key, job, counts }: JobSync,
  pods: readonly Pod[],
): Promise<unknown> {
  expectations.expect(key, 0, pods.map(objectKey));
  const tasks = pods.map((pod) => async () => {
    try {
      await stopTracking(context, pod);
      await control.delete(pod, job);
    } catch (error) {
      expectations.deletionObserved(key, objectKey(pod));
      if (!isNotFound(error)) throw error;
    }
    countDeletion(counts, pod);
  });
  return (await inParallel(context.sim, `job-controller ${key}`, tasks))[0];
}

export function countDeletion(counts: JobSync['counts'], pod: Pod): void {
  counts.active--;
  counts.terminating++;
  if (isReady(pod)) counts.ready--;
}

/** Removes the Job's finalizer from a Pod, so that the Pod can be deleted. */
export async function stopTracking({ client }: ControllerContext, pod: Pod): Promise<void> {
  if (!isTracked(pod)) return;
  const patch = { metadata: { '$deleteFromPrimitiveList/finalizers': [JOB_TRACKING_FINALIZER] } };
  await client.patch(pathOf(pod), 'application/strategic-merge-patch+json', patch);
}

async function createPods(options: JobPodsOptions, sync: JobSync, count: number): Promise<unknown> {
  const { context, control, expectations, queue } = options;
  const { key, job, counts } = sync;
  const { now } = context.sim;
  const hasPerIndexLimit = job.spec.backoffLimitPerIndex !== undefined;
  let wait = hasPerIndexLimit ? 0 : remainingBackOff(sync.failures, now);
  let indexes = isIndexed(job) ? pendingIndexes(sync, count) : undefined;
  if (hasPerIndexLimit && indexes) {
    const waits = new Map(indexes.map((index) => [index, remainingIndexBackOff(sync, index, now)]));
    indexes = indexes.filter((index) => waits.get(index) === 0);
    if (indexes.length === 0 && waits.size > 0) wait = Math.min(...waits.values());
  }
  if (wait > 0) {
    queue.addAfter(key, micros(Math.max(wait, seconds(1))));
    return undefined;
  }
  const tasks = (indexes ?? Array<undefined>(count).fill(undefined)).map((index) => async () => {
    try {
      await control.create(buildJobPod(sync, index), job);
      counts.active++;
    } catch (error) {
      expectations.creationObserved(key);
      if (!isNamespaceTerminating(error)) throw error;
    }
  });
  expectations.expect(key, tasks.length);
  const { errors, skipped } = await slowStart(context.sim, `job-controller ${key}`, tasks);
  expectations.creationObserved(key, skipped);
  return errors[0];
}

function pendingIndexes({ job, pods, active, ...sync }: JobSync, count: number): number[] {
  const busy = replacesOnlyFailed(job) ? [...active, ...pods.filter(isTerminating)] : active;
  const taken = new Set(busy.map((pod) => indexOf(pod, job)));
  const pending: number[] = [];
  for (let index = 0; index < (job.spec.completions ?? 0) && pending.length < count; index++)
    if (!taken.has(index) && !sync.succeededIndexes.has(index) && !sync.failedIndexes.has(index))
      pending.push(index);
  return pending;
}

const countIn = ({ metadata }: Pod, annotation: string): number =>
  Number(metadata.annotations?.[annotation] ?? 0) || 0;

/**
 * How many earlier Pods with this Pod's index have failed, except for failures that the Job's policy ignores.
 */
export const countedFailures = (pod: Pod): number => countIn(pod, FAILURES);

/** How often the Pod's index had failed before, including the failures that the Job's policy ignores. */
export const allFailures = (pod: Pod): number => countIn(pod, FAILURES) + countIn(pod, IGNORED_FAILURES);

function remainingIndexBackOff({ lastFailed }: JobSync, index: number, now: Micros): number {
  const pod = lastFailed.get(index);
  return pod ? remainingBackOff({ count: allFailures(pod) + 1, lastAt: finishedAt(pod) }, now) : 0;
}

function buildJobPod(sync: JobSync, index: number | undefined): Pod {
  const { job } = sync;
  const { template } = job.spec;
  const finalizers = [...new Set([...(template.metadata?.finalizers ?? []), JOB_TRACKING_FINALIZER])];
  const metadata = { ...template.metadata, finalizers };
  if (index === undefined) return buildPodFromTemplate({ ...template, metadata }, job);
  const indexed: PodTemplateSpec = {
    metadata: {
      ...metadata,
      labels: { ...metadata.labels, [COMPLETION_INDEX_KEY]: String(index) },
      annotations: {
        ...metadata.annotations,
        [COMPLETION_INDEX_KEY]: String(index),
        ...failureCounts(sync, index),
      },
    },
    spec: {
      containers: [],
      ...template.spec,
      hostname: `${job.metadata.name}-${index}`,
      ...(template.spec?.initContainers && {
        initContainers: template.spec.initContainers.map(withIndexVariable),
      }),
      ...(template.spec?.containers && { containers: template.spec.containers.map(withIndexVariable) }),
    },
  };
  const suffix = `-${index}-`;
  const pod = buildPodFromTemplate(indexed, job);
  pod.metadata.generateName = `${job.metadata.name?.slice(0, PREFIX_MAX - suffix.length)}${suffix}`;
  return pod;
}

function withIndexVariable(container: Container): Container {
  if (container.env?.some(({ name }) => name === INDEX_VARIABLE)) return container;
  const fieldRef = { fieldPath: `metadata.labels['${COMPLETION_INDEX_KEY}']` };
  return { ...container, env: [...(container.env ?? []), { name: INDEX_VARIABLE, valueFrom: { fieldRef } }] };
}

/** The annotations that count an index's failures. They're only set if the Job has `backoffLimitPerIndex`. */
function failureCounts({ job, lastFailed }: JobSync, index: number): Record<string, string> {
  if (job.spec.backoffLimitPerIndex === undefined) return {};
  const before = lastFailed.get(index);
  const counts = before ? matchPodFailurePolicy(job, before).counts : undefined;
  const ignored = (before ? countIn(before, IGNORED_FAILURES) : 0) + (counts === false ? 1 : 0);
  return {
    [FAILURES]: String((before ? countIn(before, FAILURES) : 0) + (counts ? 1 : 0)),
    ...(ignored > 0 && { [IGNORED_FAILURES]: String(ignored) }),
  };
}
