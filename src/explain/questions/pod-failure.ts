/** Whether a run shows that one of its Pods has failed, and why. */

import type { Pod, TraceEvent } from '#engine';
import type { Event } from '../../engine/api/generated/core-v1.ts';
import type { NodeRefusal } from '../../engine/scheduler/trace-events.ts';
import { conditionOf, containerStatusesOf, stuckReason } from './pod-state.ts';
import { aboutPod, ofKind, PODS, type Run } from './run.ts';

/** `reason` and `message` are Kubernetes' own, such as `ErrImagePull`. */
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
          readonly restarts: boolean /** kubectl already shows the exit. */;
          readonly isReported: boolean;
        }
    ));

/** A Pod that nothing has happened to for this long isn't on its way. */
const IGNORED_US = 2_000_000;

/** The first failure among the run's Pods. A Pod that was deleted counts as it was before that. */
export function podFailureOf(run: Pick<Run, 'events'>): PodFailure | undefined {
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
  const own = aboutPod({ events, untraced: [] }, key);
  const scheduled = conditionOf(pod, 'PodScheduled');
  // A scheduler that isn't allowed to write leaves no condition.
  const attempt = ofKind(own, 'cycle.failed').at(-1)?.data;
  if (!node && (scheduled?.status === 'False' || attempt)) {
    const filtered = ofKind(own, 'nodes.filtered').at(-1)?.data;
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
  const failure = waitIn(key, pod) ?? exitIn(key, pod, apartFromFaults(own, events));
  if (failure || phase !== 'Pending') return failure;
  const warning = lastWarning(pod, events);
  if (warning) return { kind: 'stuck', pod: key, reason: warning.reason, message: warning.message };
  const isTaken = node ? pod.status.startTime : ofKind(own, 'cycle.started')[0];
  const isIgnored = !isTaken && (events.at(-1)?.at ?? 0) - write.at >= IGNORED_US;
  return isIgnored ? { kind: 'ignored', pod: key, node, scheduler } : undefined;
}

/** A machine that's switched off takes its containers along, which isn't the Pod's failure. */
function apartFromFaults(own: readonly TraceEvent[], events: readonly TraceEvent[]): readonly TraceEvent[] {
  const faults = new Set(ofKind(events, 'fault.began').map(({ at }) => at));
  return own.filter(({ at }) => !faults.has(at));
}

/** A container that can't be created. */
function waitIn(key: string, pod: Pod): PodFailure | undefined {
  const reason = stuckReason(pod);
  const status = containerStatusesOf(pod).find(({ state }) => reason && state?.waiting?.reason === reason);
  if (!status || reason === 'CrashLoopBackOff') return undefined;
  const known = { pod: key, reason, message: status.state?.waiting?.message };
  return reason?.includes('Image')
    ? { kind: 'no image', image: status.image, ...known }
    : { kind: 'stuck', ...known };
}

/** A container that has failed, that has finished although it should keep running, or that's restarted again and again. */
function exitIn(key: string, pod: Pod, own: readonly TraceEvent[]): PodFailure | undefined {
  const { containers, restartPolicy } = pod.spec;
  for (const { name, state, lastState, restartCount } of containerStatusesOf(pod)) {
    const isBack = state?.running !== undefined && restartCount < 2;
    const stored = state?.terminated ?? (isBack ? undefined : lastState?.terminated);
    // A program may end before the kubelet has reported an exit.
    const latest = ofKind(own, 'container.state').findLast(({ data }) => data.container === name)?.data;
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

/** Why a volume or a sandbox is missing is only in the Pod's events. */
const lastWarning = ({ metadata }: Pod, events: readonly TraceEvent[]): Event | undefined =>
  ofKind(events, 'etcd.put')
    .map(({ data }) => data.value as Event)
    .findLast(
      (event) =>
        event?.type === 'Warning' &&
        event.involvedObject?.uid === metadata.uid &&
        event.reason !== 'FailedScheduling',
    );

/** The last attempt to create a Pod, if it was refused. If the name is taken, that Pod exists. */
function rejectionIn(events: readonly TraceEvent[]): PodFailure | undefined {
  const create = ofKind(events, 'request.received').findLast(
    ({ data }) => data.method === 'POST' && /\/pods(?:\?|$)/.test(data.path),
  );
  const answer = ofKind(events, 'response.sent').find(({ data }) => data.request === create?.data.request);
  const { status = 0, message = '' } = answer?.data ?? {};
  return status >= 400 && status !== 409 ? { kind: 'rejected', status, message } : undefined;
}
