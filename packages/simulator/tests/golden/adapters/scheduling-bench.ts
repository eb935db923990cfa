/** A test harness that runs the scheduler on a fixed set of objects, without an API server. */
import { ApiClient, type Transport } from '../../../src/api/client/client.ts';
import type { Node, Pod } from '../../../src/api/generated/core-v1.ts';
import { type DeepReadonly, type KubeObject, objectKey } from '../../../src/api/object.ts';
import type { Handle, ListedResource } from '../../../src/plugin-api/scheduling/framework.ts';
import { SchedulerCache } from '../../../src/scheduler/cache/cache.ts';
import { loadConfiguration } from '../../../src/scheduler/configuration/configuration.ts';
import { makeProfiles } from '../../../src/scheduler/configuration/configured-profiles.ts';
import type { SchedulerConfiguration } from '../../../src/scheduler/configuration/scheduler-configuration.ts';
import { EventRecorder } from '../../../src/scheduler/event-recorder.ts';
import { countAllNodes } from '../../../src/scheduler/fast-path/tallies.ts';
import { Framework } from '../../../src/scheduler/framework/framework-runtime.ts';
import { type ReaderPlugins, registeredEvents } from '../../../src/scheduler/framework/profile.ts';
import { SchedulingQueue } from '../../../src/scheduler/queue/queue.ts';
import type { SchedulingContext } from '../../../src/scheduler/scheduling-context.ts';
import { StatusWriter } from '../../../src/scheduler/status-writer.ts';
import { ClaimBinder } from '../../../src/scheduler/volumes/volume-binder.ts';
import { Simulation } from '../../../src/sim/simulation.ts';
import { Trace } from '../../../src/trace/trace.ts';

export interface BenchOptions extends ReaderPlugins {
  readonly nodes: readonly DeepReadonly<Node>[];
  readonly pods?: readonly DeepReadonly<Pod>[];
  readonly objects?: Partial<Record<ListedResource, readonly DeepReadonly<KubeObject>[]>>;
  readonly config?: SchedulerConfiguration;
  /** Handles the plugins' API requests. By default, they fail. */
  readonly roundTrip?: Transport['roundTrip'];
  /** Whether a Pod may reuse the node ranking of an identical Pod before it. */
  readonly opportunisticBatching?: boolean;
  /** Whether to use cached plugin results (the default). If false, every plugin runs on every node. */
  readonly fastPath?: boolean;
}

export interface SchedulingBench {
  readonly context: SchedulingContext;
  readonly trace: Trace;
  readonly handle: Handle;
  /** Runs `body` as a process of the simulation. */
  run<T>(body: () => Promise<T>): Promise<T>;
}

export function schedulingBench(options: BenchOptions): SchedulingBench {
  const sim = new Simulation();
  const trace = new Trace(sim);
  const client = new ApiClient({ roundTrip: options.roundTrip ?? refuse, watch: refuse }, 'bench');
  const cache = new SchedulerCache();
  for (const node of options.nodes) cache.addNode(node);
  for (const pod of options.pods ?? []) cache.addPod(pod);
  const configuration = loadConfiguration(options.config);
  const handle: Handle = {
    client,
    nodes: () => cache.snapshot.list,
    node: (name) => cache.snapshot.get(name),
    nodesWithAffinity: () => cache.snapshot.withAffinity,
    nodesWithRequiredAntiAffinity: () => cache.snapshot.withRequiredAntiAffinity,
    tally: (tally) => countAllNodes(tally, cache.snapshot.list),
    list: (resource) => options.objects?.[resource] ?? [],
    get: (resource, key) => options.objects?.[resource]?.find((object) => objectKey(object) === key),
    sleep: (span) => sim.sleep(span),
    volumeBinder: async (bindTimeoutSeconds) => new ClaimBinder(handle, bindTimeoutSeconds),
    runFilters: (pod, node, state) => framework.runFiltersWithNominatedPods(pod, node, state),
    runAddPod: (pod, added, node, state) => framework.runAddPod(pod, added, node, state),
    runRemovePod: (pod, removed, node, state) => framework.runRemovePod(pod, removed, node, state),
    nominatedPods: (nodeName) => queue.nominatedPods(nodeName),
    waitingPod: (uid) => framework.waitingPod(uid),
    isPreempting: () => false,
    preempt: () => {},
  };
  const fastPathSnapshot = options.fastPath === false ? undefined : cache.snapshot;
  const [profile] = makeProfiles(configuration, options, () => handle, fastPathSnapshot);
  if (!profile) throw new Error('a configuration has at least one profile');
  const { plugins, order, schedulerName } = profile;
  const framework: Framework = new Framework(
    sim,
    plugins,
    (nodeName) => queue.nominatedPods(nodeName),
    fastPathSnapshot,
    order,
  );
  const queue: SchedulingQueue = new SchedulingQueue({
    now: () => sim.now,
    less: framework.less,
    preEnqueue: (pod) => framework.runPreEnqueue(pod),
    registered: new Map([[schedulerName, registeredEvents(plugins)]]),
  });
  const context: SchedulingContext = {
    handle,
    sim,
    emit: trace.emitter('kube-scheduler', 'scheduler/schedule-one.ts'),
    framework,
    cache,
    queue,
    writer: async () => new StatusWriter(sim, client),
    recorder: new EventRecorder({ sim, client, reportingController: schedulerName, hostname: 'node-1' }),
    percentageOfNodesToScore: profile.percentageOfNodesToScore ?? configuration.percentageOfNodesToScore,
    ...(options.opportunisticBatching && { mayBatch: true }),
    nextStartNodeIndex: 0,
    queueChanged() {},
    livePod: (pod) => pod,
  };
  return {
    context,
    trace,
    handle,
    run: (body) => sim.call('test', body),
  };
}

const refuse = (): Promise<never> => Promise.reject(new Error('there is no API server here'));
