/**
 * Runs one "day" of a comparison, in which all Pods are scheduled from scratch. Uses the engine's scheduler,
 * with its queue, Permit and preemption, but without the rest of a cluster.
 */
import { ApiClient } from '../../api/client/client.ts';
import type { Node, Pod } from '../../api/generated/core-v1.ts';
import { objectKey } from '../../api/object.ts';
import { preferredNodeAffinityError } from '../../plugin-api/scheduling/node-affinity.ts';
import { UNSCHEDULABLE_FLUSH_MICROS, UNSCHEDULABLE_MICROS_MAX } from '../../scheduler/queue/queue.ts';
import { Scheduler } from '../../scheduler/scheduler.ts';
import { RandomStream } from '../../sim/random.ts';
import { Simulation } from '../../sim/simulation.ts';
import { type Micros, micros, rfc3339 } from '../../sim/time.ts';
import type { TraceEvent } from '../../trace/events.ts';
import { Trace } from '../../trace/trace.ts';
import { appOf, isFixed } from '../export/owners.ts';
import type { DayOutcome } from './comparison.ts';
import { pluginUsesIn } from './plugin-uses.ts';
import { PodStore } from './pod-store.ts';
import type { Rule } from './rule.ts';
import type { Workload } from './workload.ts';

export interface DayPlan {
  readonly seed: number;
  /** The order in which the scheduler learns about the nodes, which decides ties. */
  readonly nodes: readonly Node[];
  /** Indexes into the workload's Pods, in the order of their arrival. */
  readonly order: readonly number[];
}

/**
 * Shuffles the nodes and Pods for a day. If the file says where its Pods run, each app's Pods arrive
 * together.
 */
export function planDay({ nodes, pods, runsOn }: Workload, seed: number, day: number): DayPlan {
  const random = new RandomStream(seed, `day ${day}`);
  const shuffled = <T>(items: readonly T[]): T[] =>
    items
      .map((item) => ({ item, lot: random.bits() }))
      .sort((a, b) => a.lot - b.lot)
      .map(({ item }) => item);
  // Controllers create an app's Pods together, and that packs less tightly than single Pods in a random order.
  const isExport = pods.some((pod, index) => runsOn[index] && !isFixed(pod));
  const batches = new Map<string | number, number[]>();
  for (const [index, pod] of pods.entries()) {
    const key = isExport ? appOf(pod) : index;
    if (!pod.spec.nodeName && !batches.get(key)?.push(index)) batches.set(key, [index]);
  }
  const order = shuffled([...batches.values()]).flat();
  return { order, nodes: shuffled(nodes), seed: random.bits() };
}

export interface ScheduledDay extends Omit<DayOutcome, 'figures'> {
  readonly events: readonly TraceEvent[];
}

/** The scheduler counts as idle once no Pod has changed for this long. We wait at most `ROUNDS_MAX` times. */
const IDLE_PERIOD = '2s';
const ROUNDS_MAX = 30;
/** The time within which the scheduler retries every unschedulable Pod, even without a cluster event. */
const RETRY_PERIOD = micros(UNSCHEDULABLE_MICROS_MAX + UNSCHEDULABLE_FLUSH_MICROS);
const RETRIES_MAX = 5;

export async function scheduleDay(
  workload: Workload,
  plan: DayPlan,
  rule: Rule,
  interval: Micros,
): Promise<ScheduledDay> {
  const sim = new Simulation({ seed: plan.seed });
  const trace = new Trace(sim);
  trace.omits = (_actor, kind) => kind.startsWith('queue.');
  const store = new PodStore(sim, [...plan.nodes, ...workload.others]);
  for (const pod of workload.pods) if (pod.spec.nodeName) store.put(pod);
  // Pods with an invalid node affinity cause an error in either scheduler, so they just count as Pending.
  const invalid = new Set(workload.pods.filter(preferredNodeAffinityError).map(objectKey));
  const errorOf = (): string | undefined =>
    trace
      .ofKind('cycle.failed')
      .find(({ data }) => data.reason === 'SchedulerError' && !invalid.has(data.pod))?.data.message;
  const settle = async (): Promise<number> => {
    for (let round = 0, seen = -1; seen !== store.revision && round < ROUNDS_MAX; round++) {
      seen = store.revision;
      await sim.sleep(IDLE_PERIOD);
    }
    return [...store.pods.values()].filter(({ spec }) => !spec.nodeName).length;
  };
  const plugins = await sim.call('compareSchedulers(…)', async () => {
    // Create the scheduler inside `sim.call`, so that a plugin's factory gets this day's random numbers.
    const client = new ApiClient(store, 'kube-scheduler');
    const scheduler = new Scheduler({ ...rule.options, sim, trace, client });
    await scheduler.start();
    for (const index of plan.order) {
      const pod = workload.pods[index] as Pod;
      const metadata = {
        ...pod.metadata,
        creationTimestamp: pod.metadata.creationTimestamp ?? rfc3339(sim.now),
      };
      store.put({ ...pod, metadata, spec: { ...pod.spec, schedulerName: rule.profileOf(pod) } });
      if (interval > 0) await sim.sleep(interval);
    }
    // Retry while it helps, because placing one Pod can make another schedulable.
    let [before, left] = [Number.POSITIVE_INFINITY, await settle()];
    for (let retry = 0; left > 0 && left < before && retry < RETRIES_MAX && !errorOf(); retry++) {
      await sim.sleep(RETRY_PERIOD);
      [before, left] = [left, await settle()];
    }
    const profiles = rule.schedulerNames.filter((name) =>
      workload.pods.some((pod) => rule.profileOf(pod) === name),
    );
    return profiles.map((name) => pluginUsesIn(scheduler.frameworkOf(name))).find(({ length }) => length > 0);
  });
  const error = errorOf();
  const bindingDelay = plugins && findBindingDelay(trace);
  const indexes = new Map(
    store.deleted.length > 0 ? workload.pods.map((pod, at) => [objectKey(pod), at]) : [],
  );
  const preempted = store.deleted.flatMap((key) => indexes.get(key) ?? []);
  return {
    ...readPlacements(workload, store, trace, rule),
    ...(preempted.length > 0 && { preempted }),
    ...(store.looping.size > 0 && { keepsPreempting: true }),
    ...(plugins && { plugins }),
    ...(bindingDelay && { bindingDelay }),
    events: trace.events,
    hasPluginActed: rule.hasActed(trace),
    ...(plugins?.some(({ points }) => points.includes('Filter')) && {
      rejections: trace.ofKind('nodes.filtered').reduce((sum, event) => sum + rule.countRejections(event), 0),
    }),
    ...(error && { error }),
  };
}

/** Binding takes less than this, unless a plugin waits. */
const USUAL_BINDING_MICROS = 10_000;

/** Returns the longest time between choosing a Pod's node and binding the Pod, if that's unusually long. */
function findBindingDelay(trace: Trace): Micros | undefined {
  const assumedAt = new Map<string, Micros>();
  let longest = 0;
  for (const { kind, at, data } of trace.ofKind('pod.assumed', 'pod.bound')) {
    if (kind === 'pod.assumed') assumedAt.set(data.pod, at);
    else longest = Math.max(longest, at - (assumedAt.get(data.pod) ?? at));
  }
  return longest > USUAL_BINDING_MICROS ? micros(longest) : undefined;
}

/**
 * Returns each Pod's node, or why it has none. It's `pending` if its last attempt found no node or it was
 * preempted for good, and `waiting` otherwise.
 */
function readPlacements(
  { nodes, pods }: Workload,
  store: PodStore,
  trace: Trace,
  rule: Rule,
): Pick<DayOutcome, 'places' | 'unplaced'> {
  const unfit = new Set<string>();
  const messages = new Map<string, string>();
  /**
   * For each Pod, how many nodes the custom plugins rejected. A retry with fewer rejections doesn't replace
   * the message, because it only means that later Pods have filled those nodes.
   */
  const refusals = new Map<string, number>();
  let filtered: TraceEvent<'nodes.filtered'> | undefined;
  for (const event of trace.ofKind('cycle.started', 'nodes.filtered', 'pod.assumed', 'cycle.failed')) {
    const { pod } = event.data;
    if (event.kind === 'cycle.started') {
      unfit.add(pod);
      filtered = undefined;
    } else if (event.kind === 'nodes.filtered') filtered = event;
    else if (event.kind === 'pod.assumed') for (const pods of [unfit, refusals]) pods.delete(pod);
    else {
      const count = filtered?.data.pod === pod ? rule.countRejections(filtered) : 0;
      if (filtered && count < (refusals.get(pod) ?? 0)) continue;
      messages.set(pod, event.data.message);
      refusals.set(pod, count);
    }
  }
  const indexes = new Map(nodes.map(({ metadata }, index) => [metadata.name, index]));
  const unplaced = new Map<string, number[]>();
  const places = pods.map(objectKey).map((key, index) => {
    const pod = store.pods.get(key);
    const node = indexes.get(pod?.spec.nodeName);
    if (node !== undefined) return node;
    const gone = store.looping.has(key) ? LOOPING : PREEMPTED;
    const reason = pod ? (messages.get(key) ?? HELD_BACK) : gone;
    unplaced.set(reason, [...(unplaced.get(reason) ?? []), index]);
    return !pod || unfit.has(key) ? 'pending' : 'waiting';
  });
  return { places, unplaced: [...unplaced].map(([reason, list]) => ({ reason, pods: list })) };
}

const HELD_BACK = 'A scheduling gate or a plugin holds it back.';
const PREEMPTED = "It was preempted, and didn't come back.";
const LOOPING = 'It kept being preempted, so we stopped replacing it.';
