/**
 * Runs the engine's scheduler against an export of the reader's cluster. It finds nodes, but never binds or
 * evicts.
 */
import { ApiClient } from '@one-pod/simulator/api/client/client.ts';
import { type DeepReadonly, type KubeObject, objectKey } from '@one-pod/simulator/api/object.ts';
import { SchedulerCache } from '@one-pod/simulator/internal/scheduler/cache/cache.ts';
import { makeProfiles } from '@one-pod/simulator/internal/scheduler/configuration/configured-profiles.ts';
import type { CompleteProfile } from '@one-pod/simulator/internal/scheduler/configuration/scheduler-configuration.ts';
import { countAllNodes } from '@one-pod/simulator/internal/scheduler/fast-path/tallies.ts';
import { findNodesThatFitPod } from '@one-pod/simulator/internal/scheduler/filter.ts';
import { fitErrorMessage } from '@one-pod/simulator/internal/scheduler/framework/fit-error.ts';
import { Framework } from '@one-pod/simulator/internal/scheduler/framework/framework-runtime.ts';
import type { Profile } from '@one-pod/simulator/internal/scheduler/framework/profile.ts';
import { prioritizeNodes } from '@one-pod/simulator/internal/scheduler/score.ts';
import { ClaimBinder } from '@one-pod/simulator/internal/scheduler/volumes/volume-binder.ts';
import { CycleState, type Handle, NodeToStatus } from '@one-pod/simulator/plugin-api/scheduling/framework.ts';
import { preferredNodeAffinityError } from '@one-pod/simulator/plugin-api/scheduling/node-affinity.ts';
import {
  type NodeInfo,
  type PodInfo,
  podInfoOf,
} from '@one-pod/simulator/plugin-api/scheduling/node-info.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { Status } from '@one-pod/simulator/plugin-api/scheduling/status.ts';
import { Simulation } from '@one-pod/simulator/sim/simulation.ts';
import { Trace } from '@one-pod/simulator/trace/trace.ts';
import { exportKinds } from '@one-pod/simulator/workbench/export/fields.ts';
import { groupBy } from '../group-by.ts';
import type { ClusterChange } from './answer.ts';
import type { ClusterExport, ExportedObject } from './cluster-export.ts';
import { defaultProfile } from './configuration.ts';
import { hasFinished, priorityOf, schedulerNameOf } from './pods.ts';

/** The result of PreFilter and Filter. */
export interface SchedulingAttempt {
  readonly feasible: readonly string[];
  readonly statuses: NodeToStatus;
  /** The first sentence of the FailedScheduling event, if no node is feasible. */
  readonly message: string;
  /** Whether the Pod was turned down before any node was checked. */
  readonly isRejected: boolean;
  /** The scheduler's error if it can't score the feasible nodes, because the Pod's preferred affinity is invalid. */
  readonly scoringError?: string;
}

export interface Eviction {
  readonly node: string;
  readonly victims: readonly ReadonlyPod[];
}

/** kube-scheduler's `minCandidateNodesAbsolute`. */
const PREEMPTION_CANDIDATES_MAX = 100;

export class DryRun {
  readonly cluster: ClusterExport;
  readonly #sim = new Simulation();
  readonly #cache = new SchedulerCache();
  readonly #frameworks = new Map<string, Framework>();
  readonly #nominated: Map<string, ReadonlyPod[]>;
  #onPreempt: ((eviction: Eviction) => void) | undefined;

  constructor(cluster: ClusterExport) {
    this.cluster = cluster;
    const pods = cluster.list('pods').filter((pod) => !hasFinished(pod));
    for (const node of cluster.list('nodes')) this.#cache.addNode(node);
    for (const pod of pods) if (pod.spec.nodeName) this.#cache.addPod(pod);
    const waiting = pods.filter(({ spec }) => !spec.nodeName);
    const nominatedNodeOf = ({ status }: ReadonlyPod): string => status?.nominatedNodeName ?? '';
    this.#nominated = new Map(
      groupBy(waiting, nominatedNodeOf).map((pods) => [nominatedNodeOf(pods[0]), pods]),
    );
  }

  get nodes(): readonly NodeInfo[] {
    return this.#cache.updateSnapshot().list;
  }

  /**
   * Returns a node as the scheduler sees it for a Pod, including nominated Pods of equal or higher priority.
   */
  nodeFor(pod: ReadonlyPod, name: string): NodeInfo {
    const node = this.#node(name);
    const nominated = this.#nominated.get(name);
    if (!nominated) return node;
    const copy = node.clone();
    for (const other of nominated)
      if (priorityOf(other) >= priorityOf(pod) && other.metadata.uid !== pod.metadata.uid)
        copy.addPod(podInfoOf(other));
    return copy;
  }

  /** Returns the profile for the Pod's `schedulerName` in the reader's KubeSchedulerConfiguration, if any. */
  profileOf(pod: ReadonlyPod): CompleteProfile | undefined {
    return this.cluster.configuration?.profiles.find(
      ({ schedulerName }) => schedulerName === schedulerNameOf(pod),
    );
  }

  async attempt(pod: ReadonlyPod, state = new CycleState()): Promise<SchedulingAttempt> {
    const { nodes } = this;
    const context = {
      sim: this.#sim,
      emit: new Trace(this.#sim).emitter('kube-scheduler'),
      framework: this.#frameworkOf(pod),
      cache: this.#cache,
      queue: { schedulingCycle: 0 },
      percentageOfNodesToScore: 100,
      nextStartNodeIndex: 0,
    };
    const result =
      nodes.length === 0
        ? { error: Status.unresolvable('no nodes available to schedule pods') }
        : await findNodesThatFitPod(context, state, pod, nodes);
    if ('error' in result) {
      const statuses = Object.assign(new NodeToStatus(), { absent: result.error });
      return { feasible: [], statuses, message: result.error.message, isRejected: true };
    }
    // Run scoring to see whether an invalid preferred affinity really fails. It may not, because a single
    // node isn't scored, and the Pod's profile may not score by node affinity.
    const mayFail = result.feasible.length > 1 && preferredNodeAffinityError(pod);
    const scores = mayFail && (await prioritizeNodes(context, state, pod, result.feasible));
    return {
      ...(scores instanceof Status && { scoringError: scores.message }),
      feasible: result.feasible.map(({ name }) => name),
      statuses: result.diagnosis.nodeToStatus,
      message: fitErrorMessage(nodes.length, result.diagnosis),
      isRejected: result.diagnosis.preFilterMessage !== '',
    };
  }

  /**
   * Returns every Filter plugin's reasons to refuse each node. The real scheduler stops at the first refusal.
   */
  async findObstacles(pod: ReadonlyPod, names: readonly string[]): Promise<Map<string, readonly string[]>> {
    const framework = this.#frameworkOf(pod);
    const state = new CycleState();
    const { status } = await framework.runPreFilter(pod, this.nodes, state);
    if (status) return new Map(names.map((name) => [name, status.reasons]));
    const obstacles = new Map<string, string[]>();
    for (const name of names) obstacles.set(name, await allReasons(framework, pod, this.#node(name), state));
    return obstacles;
  }

  /**
   * Returns a function that quickly tests whether a problem goes away if some Pods leave the node, as
   * preemption does.
   */
  async createRemovalTest(
    pod: ReadonlyPod,
    name: string,
    isProblem: (reason: string) => boolean,
  ): Promise<(gone: readonly ReadonlyPod[]) => Promise<boolean>> {
    const framework = this.#frameworkOf(pod);
    const state = new CycleState();
    await framework.runPreFilter(pod, this.nodes, state);
    const node = this.#node(name);
    return async (gone) => {
      const infos = node.podInfos.filter((info) => gone.includes(info.pod));
      return !(await reasonsWithout(infos, framework, pod, node, state)).some(isProblem);
    };
  }

  /** The Pods that the scheduler would evict to make room. */
  async simulatePreemption(pod: ReadonlyPod): Promise<Eviction | undefined> {
    const state = new CycleState();
    const { statuses } = await this.attempt(pod, state);
    const framework = this.#frameworkOf(pod);
    // Preemption copies the whole state for each node, which takes seconds in a large cluster. So it only gets
    // nodes where it will succeed.
    const candidates = new NodeToStatus();
    for (const node of this.nodes) {
      const status = statuses.get(node.name);
      const lower = node.podInfos.filter((other) => priorityOf(other.pod) < priorityOf(pod));
      if (status.code !== 'Unschedulable' || lower.length === 0) continue;
      if ((await reasonsWithout(lower, framework, pod, node, state)).length === 0)
        candidates.nodes.set(node.name, status);
      if (candidates.nodes.size === PREEMPTION_CANDIDATES_MAX) break;
    }
    let eviction: Eviction | undefined;
    this.#onPreempt = (result) => (eviction = result);
    await this.#sim.call('preemption', () => framework.runPostFilter(pod, candidates, state));
    return eviction;
  }

  /** Applies a change to the cluster, calls `inspect`, and then undoes the change. */
  async withChange<T>(
    { put = [], remove = [] }: Omit<ClusterChange, 'pod'>,
    inspect: () => Promise<T>,
  ): Promise<T> {
    const undo = put.map((object) => this.#put(object));
    for (const pod of remove) this.#cache.removePod(pod);
    try {
      return await inspect();
    } finally {
      for (const pod of remove) this.#cache.addPod(pod);
      for (const restore of undo.reverse()) restore();
    }
  }

  #node(name: string): NodeInfo {
    const node = this.#cache.updateSnapshot().get(name);
    if (!node) throw new Error(`there is no node ${name}`);
    return node;
  }

  /** Adds or replaces an object. Returns a function that undoes this. */
  #put(object: DeepReadonly<KubeObject>): () => void {
    if (object.kind === 'Pod') {
      this.#cache.addPod(object as ReadonlyPod);
      return () => this.#cache.removePod(object as ReadonlyPod);
    }
    const resource = exportKinds.get(object.kind)?.resource;
    if (!resource) throw new Error(`the scheduler doesn't read ${object.kind}`);
    const [store, key] = [this.cluster.store(resource), objectKey(object)];
    const set = (value: DeepReadonly<KubeObject> | undefined): void => {
      if (value) store.set(key, value);
      else store.delete(key);
      if (resource !== 'nodes') return;
      if (value) this.#cache.updateNode(value as ExportedObject<'nodes'>);
      else this.#cache.removeNode(key);
    };
    const before = store.get(key);
    set(object);
    return () => set(before);
  }

  #frameworkOf(pod: ReadonlyPod): Framework {
    const cached = this.#frameworks.get(schedulerNameOf(pod));
    if (cached) return cached;
    const { snapshot } = this.#cache;
    const handle = this.#createHandle(() => framework);
    const profiles = [this.profileOf(pod) ?? defaultProfile()];
    const [{ plugins, order }] = makeProfiles({ profiles }, {}, () => handle, snapshot) as [Profile];
    const framework: Framework = new Framework(this.#sim, plugins, handle.nominatedPods, snapshot, order);
    this.#frameworks.set(schedulerNameOf(pod), framework);
    return framework;
  }

  #createHandle(framework: () => Framework): Handle {
    const { snapshot } = this.#cache;
    const refuse = (): Promise<never> => Promise.reject(new Error('a dry run only reads'));
    const handle: Handle = {
      client: new ApiClient({ roundTrip: refuse, watch: refuse }, 'why'),
      nodes: () => snapshot.list,
      node: (name) => snapshot.get(name),
      nodesWithAffinity: () => snapshot.withAffinity,
      nodesWithRequiredAntiAffinity: () => snapshot.withRequiredAntiAffinity,
      tally: (tally) => countAllNodes(tally, snapshot.list),
      list: (resource) => (resource === 'resourceclaims' ? [] : this.cluster.list(resource)),
      get: (resource, key) => (resource === 'resourceclaims' ? undefined : this.cluster.get(resource, key)),
      sleep: refuse,
      volumeBinder: async (bindTimeoutSeconds) => new ClaimBinder(handle, bindTimeoutSeconds),
      runFilters: (pod, node, state) => framework().runFiltersWithNominatedPods(pod, node, state),
      runAddPod: (pod, added, node, state) => framework().runAddPod(pod, added, node, state),
      runRemovePod: (pod, removed, node, state) => framework().runRemovePod(pod, removed, node, state),
      nominatedPods: (name) => this.#nominated.get(name) ?? [],
      waitingPod: () => undefined,
      isPreempting: () => false,
      preempt: (_pod, victims, node) => this.#onPreempt?.({ node, victims }),
    };
    return handle;
  }
}

/**
 * Collects all reasons to refuse a node, by rerunning Filter without the plugins that have already refused
 * it.
 */
async function allReasons(
  framework: Framework,
  pod: ReadonlyPod,
  node: NodeInfo,
  state: CycleState,
): Promise<string[]> {
  const skipped = state.skippedFilterPlugins;
  const done = new Set(skipped);
  const reasons: string[] = [];
  state.skippedFilterPlugins = done;
  for (;;) {
    const refusal = await framework.runFiltersWithNominatedPods(pod, node, state);
    if (!refusal || done.has(refusal.plugin)) break;
    reasons.push(...refusal.reasons);
    done.add(refusal.plugin);
  }
  state.skippedFilterPlugins = skipped;
  return reasons;
}

/** Returns the reasons that remain if the Pods in `gone` leave the node. Restores `state` afterward. */
async function reasonsWithout(
  gone: readonly PodInfo[],
  framework: Framework,
  pod: ReadonlyPod,
  node: NodeInfo,
  state: CycleState,
): Promise<string[]> {
  const copy = node.clone();
  for (const info of gone) {
    copy.removePod(info.pod);
    await framework.runRemovePod(pod, info, copy, state);
  }
  const reasons = await allReasons(framework, pod, copy, state);
  for (const info of gone) await framework.runAddPod(pod, info, node, state);
  return reasons;
}
