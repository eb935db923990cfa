/**
 * Handles a Pod that doesn't get a node: tries preemption, reports the reason, and requeues the Pod.
 * Source: pkg/scheduler/schedule_one.go, `handleSchedulingFailure`, 1.36.4.
 */
import { objectKey } from '../api/object.ts';
import {
  addPluginStatus,
  type CycleState,
  type Diagnosis,
  newDiagnosis,
  type PostFilterResult,
} from '../plugin-api/scheduling/framework.ts';
import { podInfoOf } from '../plugin-api/scheduling/node-info.ts';
import type { ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import { Status } from '../plugin-api/scheduling/status.ts';
import type { EventData } from '../trace/events.ts';
import { fitErrorMessage } from './framework/fit-error.ts';
import { PluginFailure } from './framework/plugin-errors.ts';
import type { QueuedPodInfo } from './queue/queue.ts';
import type { ScheduleResult, SchedulingContext, SearchContext } from './scheduling-context.ts';

const NO_NODES_MESSAGE = 'no nodes available to schedule pods';

/** A Pod that's assumed (placed in the cache, but not yet bound), its node, and its cycle's state. */
type Placement = readonly [pod: ReadonlyPod, node: string, state: CycleState];

/** Handles a rejection by a Reserve or Permit plugin. */
export async function handlePlacementRejection(
  context: SchedulingContext,
  queued: QueuedPodInfo,
  placement: Placement,
  status: Status,
): Promise<void> {
  await release(context, placement);
  await handleSchedulingFailure(context, queued, singleNodeFailure(status, placement[1]));
}

/**
 * Handles a failed binding cycle. The room that the Pod had reserved may now help other Pods.
 * @param point `Permit` if the Pod was still waiting for a Permit plugin.
 */
export async function handleBindingFailure(
  context: SchedulingContext,
  queued: QueuedPodInfo,
  placement: Placement,
  status: Status,
  point?: 'Permit',
): Promise<void> {
  const [pod, node] = placement;
  const offerRoom = (): void => {
    const isOther = (other: ReadonlyPod): boolean => other.metadata.uid !== pod.metadata.uid;
    context.queue.moveAll({ resource: 'AssignedPod', action: 'Delete' }, pod, undefined, isOther);
    context.queueChanged();
  };
  await release(context, placement);
  if (!status.rejected) offerRoom();
  // After Permit, a rejection has no diagnosis, so the Pod waits for its whole back-off, as after an error.
  const failure: Failure = point === 'Permit' ? singleNodeFailure(status, node) : [status, undefined, ''];
  await handleSchedulingFailure(context, queued, failure);
  // A rejected Pod is requeued first. Otherwise, the room that it freed would count as a reason to retry it.
  if (status.rejected) offerRoom();
  else context.queueChanged();
}

/** Runs Unreserve, and removes the assumed Pod from the cache. */
async function release(context: SchedulingContext, [pod, node, state]: Placement): Promise<void> {
  await context.framework.runUnreserve(pod, node, state);
  context.cache.forget(pod);
}

/** Why a cycle failed, and the node to nominate. An undefined node keeps the earlier nomination. */
type Failure = readonly [status: Status, diagnosis: Diagnosis | undefined, nominatedNode: string | undefined];

/** Explains why no node was found. If no node fits, it runs PostFilter, which may preempt other Pods. */
export async function diagnoseFailure(
  { framework, emit }: Pick<SearchContext, 'framework' | 'emit'>,
  state: CycleState,
  pod: ReadonlyPod,
  result: Exclude<ScheduleResult, { outcome: 'scheduled' }>,
): Promise<Failure> {
  if (result.outcome === 'no-nodes') return [Status.unresolvable(NO_NODES_MESSAGE), undefined, ''];
  if (result.outcome === 'error') return [result.status, undefined, ''];
  const { diagnosis, nodeCount } = result;
  let nomination: PostFilterResult | undefined = { nominatedNodeName: '' };
  if (framework.has('postFilter')) {
    const { status, result } = await framework.runPostFilter(pod, diagnosis.nodeToStatus, state);
    diagnosis.postFilterMessage = status.message;
    nomination = result;
    emit('nodes.postfiltered', {
      pod: objectKey(pod),
      plugin: status.plugin,
      code: status.code,
      message: status.message,
      ...(result?.nominatedNodeName && { nominatedNode: result.nominatedNodeName }),
    });
  }
  const status = Status.unschedulable(fitErrorMessage(nodeCount, diagnosis));
  return [status, diagnosis, nomination?.nominatedNodeName];
}

/** Describes a rejection after the node was chosen. The message reads as if the cluster had one node. */
function singleNodeFailure(status: Status, node: string): Failure {
  if (!status.rejected) return [status, undefined, ''];
  const diagnosis = newDiagnosis();
  diagnosis.nodeToStatus.nodes.set(node, status);
  addPluginStatus(diagnosis, status);
  return [new Status(status.code, [fitErrorMessage(1, diagnosis)]), diagnosis, ''];
}

/** The trace event for a failed cycle. */
export function cycleFailedEvent(pod: ReadonlyPod, [status, diagnosis]: Failure): EventData['cycle.failed'] {
  // The trace also names a plugin that the queue doesn't track, such as one that rejected the Pod in PreBind.
  const named = new Set(diagnosis?.unschedulablePlugins);
  if (status.plugin !== '') named.add(status.plugin);
  const plugins = [...named].sort();
  return {
    pod: objectKey(pod),
    reason: reasonOf(status),
    message: status.message,
    plugins,
    ...(status instanceof PluginFailure && { error: status.error }),
  };
}

const reasonOf = (status: Status): 'Unschedulable' | 'SchedulerError' =>
  status.rejected ? 'Unschedulable' : 'SchedulerError';

/** Requeues the Pod, and reports the failure in an Event and in the Pod's PodScheduled condition. */
export async function handleSchedulingFailure(
  context: SchedulingContext,
  queued: QueuedPodInfo,
  failure: Failure,
): Promise<void> {
  const { emit, queue, writer, recorder, livePod } = context;
  const [status, diagnosis, nominatedNodeName] = failure;
  const { pod: tried } = queued;
  const uid = tried.metadata.uid ?? '';
  emit('cycle.failed', cycleFailedEvent(tried, failure));
  const live = livePod(tried);
  const isStillPending = live !== undefined && !live.spec.nodeName;
  // The Pod has been replaced by another Pod with the same name.
  if (isStillPending && live.metadata.uid !== uid) return queue.done(tried);
  if (isStillPending) {
    queued.unschedulablePlugins = new Set(diagnosis?.unschedulablePlugins);
    queued.pendingPlugins = new Set(diagnosis?.pendingPlugins);
    queue.addUnschedulable(Object.assign(queued, { pod: live, info: podInfoOf(live) }));
  } else queue.done(tried);
  const pod = isStillPending ? live : tried;
  if (nominatedNodeName !== undefined) queue.nominate(pod, nominatedNodeName);
  // If every Bind plugin skipped the Pod, there's no error to report.
  if (status.code === 'Skip') return;
  const note = truncateNote(status.message);
  recorder.event(pod, undefined, 'Warning', 'FailedScheduling', 'Scheduling', note);
  await (await writer()).markUnscheduled(pod, reasonOf(status), status.message, nominatedNodeName);
}

/** The longest `note` that the API server accepts in an Event. */
const NOTE_LENGTH_MAX = 1_024;

const truncateNote = (note: string): string =>
  note.length <= NOTE_LENGTH_MAX ? note : `${note.slice(0, NOTE_LENGTH_MAX - 4)} ...`;
