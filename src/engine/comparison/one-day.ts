/** Runs one day on the engine's own scheduler, with its queue, Permit and preemption, but without the rest of a cluster. */
import { ApiClient } from '../api/client/client.ts';
import type { Node, Pod } from '../api/generated/core-v1.ts';
import { objectKey } from '../api/object.ts';
import { Scheduler } from '../scheduler/scheduler.ts';
import { RandomStream } from '../sim/random.ts';
import { Simulation } from '../sim/simulation.ts';
import type { Micros } from '../sim/time.ts';
import type { TraceEvent } from '../trace/events.ts';
import { Trace } from '../trace/trace.ts';
import type { DayOutcome } from './comparison.ts';
import { PodStore } from './pod-store.ts';
import type { Rule } from './rule.ts';
import { isFixed, type Workload } from './workload.ts';

export interface DayPlan {
  readonly seed: number;
  /** The order in which the scheduler learns about the nodes, which decides ties. */
  readonly nodes: readonly Node[];
  /** Indexes into the workload's Pods, in the order of their arrival. */
  readonly order: readonly number[];
}

export function planDay({ nodes, pods }: Workload, seed: number, day: number): DayPlan {
  const random = new RandomStream(seed, `day ${day}`);
  const shuffled = <T>(items: readonly T[]): T[] =>
    items
      .map((item) => ({ item, lot: random.bits() }))
      .sort((a, b) => a.lot - b.lot)
      .map(({ item }) => item);
  const order = shuffled(pods.flatMap((pod, index) => (isFixed(pod) ? [] : index)));
  return { order, nodes: shuffled(nodes), seed: random.bits() };
}

export interface ScheduledDay extends Omit<DayOutcome, 'figures'> {
  readonly events: readonly TraceEvent[];
}

/** A day ends when no Pod has changed for this long, or else after so many rounds. */
const QUIET = '2s';
const ROUNDS_MAX = 30;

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
  for (const pod of workload.pods) if (isFixed(pod)) store.put(pod);
  const scheduler = new Scheduler({
    ...rule.options,
    sim,
    trace,
    client: new ApiClient(store, 'kube-scheduler'),
  });
  await sim.call('compareSchedulers(…)', async () => {
    await scheduler.start();
    for (const index of plan.order) {
      store.put(forProfile(workload.pods[index] as Pod, rule.schedulerNames));
      if (interval > 0) await sim.sleep(interval);
    }
    for (let round = 0, seen = -1; seen !== store.revision && round < ROUNDS_MAX; round++) {
      seen = store.revision;
      await sim.sleep(QUIET);
    }
  });
  // A Pod didn't fit if its last attempt found no node. Any other Pod without a node is held back.
  const unfit = new Set<string>();
  for (const { kind, data } of trace.ofKind('cycle.started', 'pod.assumed'))
    if (kind === 'cycle.started') unfit.add(data.pod);
    else unfit.delete(data.pod);
  const indexes = new Map(workload.nodes.map(({ metadata }, index) => [metadata.name, index]));
  const places = workload.pods.map(objectKey).map((key) => {
    const pod = store.pods.get(key);
    return indexes.get(pod?.spec.nodeName) ?? (!pod || unfit.has(key) ? 'pending' : 'waiting');
  });
  const error = trace.ofKind('cycle.failed').find(({ data }) => data.reason === 'SchedulerError')
    ?.data.message;
  return { places, events: trace.events, hasPluginActed: rule.hasActed(trace), ...(error && { error }) };
}

/** A Pod that names a scheduler that isn't there goes to the first profile, so both sides place the same Pods. */
const forProfile = (pod: Pod, names: readonly string[]): Pod =>
  names.includes(pod.spec.schedulerName ?? '')
    ? pod
    : { ...pod, spec: { ...pod.spec, schedulerName: names[0] ?? '' } };
