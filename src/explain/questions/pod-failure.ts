/** Finds out whether one of a run's Pods failed, and why. */

import type { Pod, TraceEvent } from '#engine';
import type { Event } from '../../engine/api/generated/core-v1.ts';
import type { NodeRefusal } from '../../engine/scheduler/trace-events.ts';
import { conditionOf, containerStatusesOf, stuckReason } from './pod-state.ts';
import { aboutPod, ofKind, PODS, type Run } from './run.ts';

/** A way in which a Pod failed. `reason` and `message` come from Kubernetes, such as `ErrImagePull`. */
export type PodFailure =
  | { readonly kind: 'rejected'; readonly status: number; readonly message: string }
  | ({ readonly pod: string; readonly reason?: string | undefined; readonly message?: string | undefined } & (
      | { readonly kind: 'no node'; readonly refusals: readonly NodeRefusal[] }
      /** No scheduler has looked at the Pod, or no kubelet has reported on it. */
      | {
          readonly kind: 'ignored';
          readonly node: string | undefined;
          readonly scheduler: string | undefined;
        }
      | { readonly kind: 'no image'; readonly image: string }
      | { readonly kind: 'stuck' }
      /** The kubelet has rejected the Pod, or ended it. */
      | { readonly kind: 'ended' }
      | {
          readonly kind: 'exited';
          readonly container: string;
          readonly exitCode: number;
          readonly restarts: boolean;
          /** Whether the exit is already in the Pod's status, where kubectl shows it. */
          readonly isReported: boolean;
        }
    ));

/** How long a Pod can go unhandled before it counts as ignored, in microseconds. */
const IGNORED_US = 2_000_000;

/** Returns the first failure among a run's Pods. A deleted Pod is judged by its state before the deletion. */
export function findPodFailure(run: Pick<Run, 'events'>): PodFailure | undefined {
  const lastWrites = new Map<string, TraceEvent<'etcd.put'>>();
  const deletedAt = new Map<string, number>();
  for (const event of ofKind(run.events, 'etcd.put', 'etcd.deleted')) {
    if (!event.data.key.startsWith(PODS)) continue;
    const key = event.data.key.slice(PODS.length);
    if (event.kind === 'etcd.put' && !(event.data.value as Pod).metadata.deletionTimestamp) {
      lastWrites.set(key, event);
      deletedAt.delete(key);
    } else if (!deletedAt.has(key)) deletedAt.set(key, event.id);
  }
  for (const [key, write] of lastWrites) {
    const failure = failureOf(key, write, run.events.slice(0, deletedAt.get(key)));
    if (failure) return failure;
  }
  return rejectionIn(run.events);
}

function failureOf(
  key: string,
  write: TraceEvent<'etcd.put'>,
  events: readonly TraceEvent[],
): PodFailure | undefined {
  const pod = write.data.value as Pod;
  const { phase, reason, message } = pod.status ?? {};
  const { nodeName: node, schedulerName: scheduler } = pod.spec;
  const podEvents = aboutPod({ events, untraced: [] }, key);
  const scheduled = conditionOf(pod, 'PodScheduled');
  // Check the trace too, because a scheduler without write permission can't set the condition.
  const attempt = ofKind(podEvents, 'cycle.failed').at(-1)?.data;
  if (!node && (scheduled?.status === 'False' || attempt)) {
    const filtered = ofKind(podEvents, 'nodes.filtered').at(-1)?.data;
    const refusals = filtered?.feasible.length === 0 ? filtered.refused : [];
    return {
      kind: 'no node',
      pod: key,
      refusals,
      reason: scheduled?.reason,
      message: scheduled?.message ?? attempt?.message,
    };
  }
  if (phase === 'Failed' && reason) return { kind: 'ended', pod: key, reason, message };
  const failure =
    findWaitingFailure(key, pod) ?? findExitFailure(key, pod, apartFromFaults(podEvents, events));
  if (failure || phase !== 'Pending') return failure;
  const warning = lastWarning(pod, events);
  if (warning) return { kind: 'stuck', pod: key, reason: warning.reason, message: warning.message };
  const isTaken = node ? pod.status.startTime : ofKind(podEvents, 'cycle.started')[0];
  const isIgnored = !isTaken && (events.at(-1)?.at ?? 0) - write.at >= IGNORED_US;
  return isIgnored ? { kind: 'ignored', pod: key, node, scheduler } : undefined;
}

/**
 * Drops the events at the instant of an injected fault. Containers that die with their node aren't the Pod's
 * failure.
 */
function apartFromFaults(
  podEvents: readonly TraceEvent[],
  events: readonly TraceEvent[],
): readonly TraceEvent[] {
  const faults = new Set(ofKind(events, 'fault.began').map(({ at }) => at));
  return podEvents.filter(({ at }) => !faults.has(at));
}

/** Returns a failure if one of the Pod's containers can't be created. */
function findWaitingFailure(key: string, pod: Pod): PodFailure | undefined {
  const reason = stuckReason(pod);
  const status = containerStatusesOf(pod).find(({ state }) => reason && state?.waiting?.reason === reason);
  if (!status || reason === 'CrashLoopBackOff') return undefined;
  const known = { pod: key, reason, message: status.state?.waiting?.message };
  return reason?.includes('Image')
    ? { kind: 'no image', image: status.image, ...known }
    : { kind: 'stuck', ...known };
}

/** Returns a failure if a container failed, exited although it should keep running, or keeps restarting. */
function findExitFailure(key: string, pod: Pod, podEvents: readonly TraceEvent[]): PodFailure | undefined {
  const { containers, restartPolicy } = pod.spec;
  for (const { name, state, lastState, restartCount } of containerStatusesOf(pod)) {
    const isBack = state?.running !== undefined && restartCount < 2;
    const stored = state?.terminated ?? (isBack ? undefined : lastState?.terminated);
    // Check the trace too, because the run may end before the kubelet reports the exit.
    const latest = ofKind(podEvents, 'container.state').findLast(({ data }) => data.container === name)?.data;
    const exitCode = stored?.exitCode ?? latest?.exitCode;
    const shouldRun = restartPolicy === 'Always' && containers.some((each) => each.name === name);
    if (exitCode === undefined || (exitCode === 0 && !shouldRun)) continue;
    const { reason, message } = stored ?? {};
    if (reason === 'StartError') return { kind: 'stuck', pod: key, reason, message };
    return {
      kind: 'exited',
      pod: key,
      container: name,
      exitCode,
      reason,
      restarts: restartPolicy !== 'Never',
      isReported: !!stored,
    };
  }
  return undefined;
}

/**
 * Returns the Pod's last Warning Event, other than FailedScheduling. Only Events say why a volume or a
 * sandbox failed.
 */
export const lastWarning = ({ metadata }: Pod, events: readonly TraceEvent[]): Event | undefined =>
  ofKind(events, 'etcd.put')
    .map(({ data }) => data.value as Event)
    .findLast(
      (event) =>
        event?.type === 'Warning' &&
        event.involvedObject?.uid === metadata.uid &&
        event.reason !== 'FailedScheduling',
    );

/**
 * Returns a failure if the last request to create a Pod was rejected. A 409 doesn't count, because it means
 * that the Pod exists.
 */
function rejectionIn(events: readonly TraceEvent[]): PodFailure | undefined {
  const create = ofKind(events, 'request.received').findLast(
    ({ data }) => data.method === 'POST' && /\/pods(?:\?|$)/.test(data.path),
  );
  const answer = ofKind(events, 'response.sent').find(({ data }) => data.request === create?.data.request);
  const { status = 0, message = '' } = answer?.data ?? {};
  return status >= 400 && status !== 409 ? { kind: 'rejected', status, message } : undefined;
}
