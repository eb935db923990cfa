/**
 * The scheduler's work on one Pod: filter.ts finds the nodes that fit (step 13), score.ts picks one (step 14), and bind.ts
 * tells the API server (step 15). If any step fails, scheduling-failure.ts reports why and queues the Pod again.
 * Source: pkg/scheduler/schedule_one.go, 1.36.4.
 */
import { deepFreeze, objectKey } from '../api/object.ts';
import { CycleState } from '../plugin-api/scheduling/framework.ts';
import type { ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import type { Status } from '../plugin-api/scheduling/status.ts';
import { millis } from '../sim/time.ts';
import { bindingCycle } from './bind.ts';
import { findNodesThatFitPod } from './filter.ts';
import type { QueuedPodInfo } from './queue/queue.ts';
import type { ScheduleResult, SchedulingContext, SearchContext } from './scheduling-context.ts';
import { chooseNode } from './score.ts';

/**
 * How long a simulated scheduling cycle takes. The cycle is one part of the 2.9 ms that we recorded between
 * creating a Pod and binding it (recordings/story/timings.json).
 */
const SCHEDULING_CYCLE_MICROS = millis(2);

const loadFailureHandlers = ({ sim }: SchedulingContext): Promise<typeof import('./scheduling-failure.ts')> =>
  sim.load(() => import('./scheduling-failure.ts'));

export async function scheduleOne(context: SchedulingContext, queued: QueuedPodInfo): Promise<void> {
  const { sim, emit, queue, cache, recorder } = context;
  const { pod } = queued;
  if (pod.metadata.deletionTimestamp) {
    const note = `skip schedule deleting pod: ${objectKey(pod)}`;
    recorder.event(pod, undefined, 'Warning', 'FailedScheduling', 'Scheduling', note);
    return queue.done(pod);
  }
  if (cache.isAssumed(pod)) return queue.done(pod);
  const custom = [...context.framework.added, ...(context.extenders?.names ?? [])];
  emit('cycle.started', {
    pod: objectKey(pod),
    attempt: queued.attempts,
    ...(custom.length > 0 && { custom }),
  });
  const state = CycleState.of(pod, context.handle);
  const result = await schedulePod(context, state, pod);
  await sim.sleep(SCHEDULING_CYCLE_MICROS);
  if (result.outcome !== 'scheduled') {
    const { diagnoseFailure, handleSchedulingFailure } = await loadFailureHandlers(context);
    return handleSchedulingFailure(context, queued, await diagnoseFailure(context, state, pod, result));
  }

  const assumed = assume(context, queued, result.node);
  emit('pod.assumed', { pod: objectKey(pod), node: result.node });
  const refusal = await reserveAndPermit(context, assumed, result.node, state);
  if (refusal) {
    const { handlePlacementRejection } = await loadFailureHandlers(context);
    return handlePlacementRejection(context, queued, [assumed, result.node, state], refusal);
  }
  sim.spawn(`kube-scheduler binding ${objectKey(pod)}`, () =>
    bindingCycle(context, queued, assumed, result.node, state),
  );
}

/** Filters the nodes and picks the best one. It doesn't reserve or bind anything. */
export async function schedulePod(
  context: SearchContext,
  state: CycleState,
  pod: ReadonlyPod,
): Promise<ScheduleResult> {
  const { list } = context.cache.updateSnapshot();
  if (list.length === 0) return { outcome: 'no-nodes' };
  const cycle = context.mayBatch && {
    number: context.queue.schedulingCycle,
    now: context.sim.now,
    // Omit the signature if there are extenders (webhooks): reusing a node ranking would bypass them.
    signature: context.extenders ? undefined : context.framework.signPod(pod),
  };
  if (cycle?.signature !== undefined && !context.batch) {
    const { OpportunisticBatch } = await context.sim.load(() => import('./opportunistic-batch.ts'));
    context.batch = new OpportunisticBatch(context.framework, context.cache.snapshot);
  }
  const filtered = await findNodesThatFitPod(context, state, pod, list, cycle);
  if ('error' in filtered) return { outcome: 'error', status: filtered.error };
  if (filtered.feasible.length === 0)
    return { outcome: 'unfit', diagnosis: filtered.diagnosis, nodeCount: list.length };
  return chooseNode(context, state, pod, filtered, cycle);
}

/** Counts the Pod as already on the node, so the next Pod can be scheduled before this one is bound. */
export function assume(
  { cache, queue }: SchedulingContext,
  queued: Pick<QueuedPodInfo, 'pod' | 'info'>,
  node: string,
): ReadonlyPod {
  const pod = deepFreeze({ ...queued.pod, spec: { ...queued.pod.spec, nodeName: node } });
  cache.assume({ ...queued.info, pod }, node);
  queue.nominate(pod, '');
  return pod;
}

/**
 * Runs the Reserve and Permit plugins, and returns their rejection, if any. A Permit plugin's `Wait` answer
 * isn't a rejection: it only delays the binding.
 */
async function reserveAndPermit(
  { framework, emit }: SchedulingContext,
  pod: ReadonlyPod,
  node: string,
  state: CycleState,
): Promise<Status | undefined> {
  const refusal = await framework.runReserve(pod, node, state);
  if (refusal) return refusal;
  const permit = await framework.runPermit(pod, node, state);
  if (permit?.code !== 'Wait') return permit;
  const plugin = framework.waitingPod(pod.metadata.uid ?? '')?.pendingPlugins.join(', ') ?? '';
  emit('extension.called', { pod: objectKey(pod), point: 'Permit', plugin, node, code: 'Wait' });
  return undefined;
}
