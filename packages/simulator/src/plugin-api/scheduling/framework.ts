/**
 * The methods that a scheduler plugin can implement, known as extension points.
 * They have the same names as in Kubernetes, and are listed in the order that a Pod reaches them.
 * Returning `undefined` means Success.
 * Source: k8s.io/kube-scheduler/framework, interface.go, 1.36.4.
 */

import type { ApiClient } from '../../api/client/client.ts';
import type { DeepReadonly, KubeObject } from '../../api/object.ts';
import type { Duration } from '../../sim/time.ts';
import type { ClusterEventWithHint } from './cluster-events.ts';
import type { NodeInfo, PodInfo } from './node-info.ts';
import { type PodRequests, podRequests } from './pod-requests.ts';
import type { ReadonlyPod } from './readonly-pod.ts';
import { Status } from './status.ts';
import type { VolumeBinder } from './volume-binding.ts';

/** A value or a promise of one. Your plugins can return either. */
export type Awaitable<T> = T | PromiseLike<T>;

/** What a plugin can return. If it returns nothing, that means Success. */
export type Verdict = Awaitable<Status | undefined | void>;

/**
 * Data that a plugin keeps while the scheduler places one Pod. If your plugin's `addPod` or `removePod`
 * changes the data, give the data a `clone` method, so that preemption can work on a copy.
 */
export type StateData = object;

/**
 * The last argument of a plugin's methods. It lasts while the scheduler places one Pod, and can pass data
 * between the methods, such as from `preFilter` to `filter`.
 */
export class CycleState {
  readonly #data: Map<string, StateData>;
  /** Whether the values in `#data` have been cloned, so that changing them affects only this CycleState. */
  #isCloned = false;
  #cycle: { readonly pod: ReadonlyPod; readonly handle: Handle; requests?: PodRequests } | undefined;
  /** Plugins whose PreFilter returned Skip, so their Filter doesn't run. */
  skippedFilterPlugins: ReadonlySet<string> = new Set();
  /** Plugins whose PreScore returned Skip, so their Score doesn't run. */
  skippedScorePlugins: ReadonlySet<string> = new Set();
  /** Plugins whose PreBindPreFlight returned Skip, so their PreBind doesn't run. */
  skippedPreBindPlugins: ReadonlySet<string> = new Set();

  constructor(data: Map<string, StateData> = new Map()) {
    this.#data = data;
  }

  /** Creates the state for one attempt to place a Pod. */
  static of(pod: ReadonlyPod, handle: Handle): CycleState {
    const state = new CycleState();
    state.#cycle = { pod, handle };
    return state;
  }

  /** Access to the cluster, such as `state.handle.nodes()`. In kube-scheduler, only a plugin's factory gets it. */
  get handle(): Handle {
    return (this.#cycle ?? noCycle()).handle;
  }

  /** What the Pod requests, such as `state.podRequests.milliCpu`. For another Pod, call `podRequests(pod)`. */
  get podRequests(): PodRequests {
    const cycle = this.#cycle ?? noCycle();
    return (cycle.requests ??= podRequests(cycle.pod));
  }

  /** Reads the data that was written with this key. Put your plugin's name in the key to avoid clashes. */
  read<T extends StateData>(key: string): T | undefined {
    return this.#data.get(key) as T | undefined;
  }

  write(key: string, value: StateData): void {
    this.#data.set(key, value);
  }

  /**
   * Clones the data, so that `addPod` and `removePod` can't change a cached value that later Pods use.
   * @internal
   */
  ownData(): void {
    if (this.#isCloned) return;
    this.#isCloned = true;
    for (const [key, value] of this.#data) if (isClonable(value)) this.#data.set(key, value.clone());
  }

  clone(): CycleState {
    const copy = new CycleState(
      new Map([...this.#data].map(([key, value]) => [key, isClonable(value) ? value.clone() : value])),
    );
    copy.#isCloned = true;
    copy.#cycle = this.#cycle;
    copy.skippedFilterPlugins = this.skippedFilterPlugins;
    copy.skippedScorePlugins = this.skippedScorePlugins;
    return copy;
  }
}

function noCycle(): never {
  throw new Error('This CycleState has no Pod and no handle. Create it with CycleState.of(pod, handle).');
}

const isClonable = (data: StateData): data is { clone(): StateData } =>
  'clone' in data && typeof data.clone === 'function';

/** A scheduler plugin. It has a name, and a method for each extension point it uses. */
export interface Plugin {
  readonly name: string;
  /**
   * Lists the cluster changes, such as a new node, that make the scheduler retry a Pod that this plugin
   * rejected. Without this method, any change causes a retry.
   */
  eventsToRegister?(): readonly ClusterEventWithHint[];
}

/** Decides whether a Pod may enter the scheduling queue. */
export interface PreEnqueuePlugin extends Plugin {
  preEnqueue(pod: ReadonlyPod): Verdict;
}

/** A Pod in the scheduler's queue. `timestamp` is when it was added, in microseconds. */
export interface QueuedPod {
  readonly pod: ReadonlyPod;
  readonly timestamp: number;
  readonly attempts: number;
}

/** Decides which Pod in the queue is scheduled next. Each scheduler profile has exactly one such plugin. */
export interface QueueSortPlugin extends Plugin {
  /** Whether `a` comes before `b`. */
  less(a: QueuedPod, b: QueuedPod): boolean;
}

/** PreFilter can return this result to limit the search to the nodes in `nodeNames`. */
export interface PreFilterResult {
  readonly nodeNames: ReadonlySet<string>;
}

/** Runs once for each Pod, before Filter. */
export interface PreFilterPlugin extends Plugin {
  preFilter(
    pod: ReadonlyPod,
    nodes: readonly NodeInfo[],
    state: CycleState,
  ): Awaitable<Status | PreFilterResult | undefined | void>;
  /** Updates the data from `preFilter` as if the Pod `added` were on the node, too. Preemption needs this. */
  addPod?(pod: ReadonlyPod, added: PodInfo, node: NodeInfo, state: CycleState): Verdict;
  /** Updates the data from `preFilter` as if the Pod `removed` were gone. */
  removePod?(pod: ReadonlyPod, removed: PodInfo, node: NodeInfo, state: CycleState): Verdict;
}

/** Rejects nodes that can't run the Pod. After one plugin rejects a node, later plugins skip that node. */
export interface FilterPlugin extends Plugin {
  filter(pod: ReadonlyPod, node: NodeInfo, state: CycleState): Verdict;
}

/** Why each node was rejected. The field `absent` holds the Status for every node that isn't in `nodes`. */
export class NodeToStatus {
  readonly nodes: Map<string, Status> = new Map();
  absent: Status = new Status('UnschedulableAndUnresolvable');

  get(node: string): Status {
    return this.nodes.get(node) ?? this.absent;
  }
}

/** The result of PostFilter for a Pod that doesn't fit on any node. */
export interface PostFilterResult {
  /** The node that will soon have room for the Pod. `''` clears an earlier nomination. */
  readonly nominatedNodeName: string;
}

/** Runs if a Pod doesn't fit on any node. DefaultPreemption is one of these plugins. */
export interface PostFilterPlugin extends Plugin {
  postFilter(
    pod: ReadonlyPod,
    nodes: NodeToStatus,
    state: CycleState,
  ): Awaitable<Status | PostFilterResult | { readonly result: PostFilterResult; readonly status: Status }>;
}

/** Runs once for each Pod, before Score, with the nodes that are left after Filter. */
export interface PreScorePlugin extends Plugin {
  preScore(pod: ReadonlyPod, nodes: readonly NodeInfo[], state: CycleState): Verdict;
}

/** A node's name and score. `normalizeScore` can change the score. */
export interface PluginNodeScore {
  readonly name: string;
  score: number;
}

/** Scores the nodes that are left after Filter. The node with the highest total gets the Pod. */
export interface ScorePlugin extends Plugin {
  /** Returns a whole number. It has to be from 0 to 100, unless `normalizeScore` changes it afterward. */
  score(pod: ReadonlyPod, node: NodeInfo, state: CycleState): Awaitable<number | Status>;
  /** Changes the scores of all nodes so that they're from 0 to 100. */
  normalizeScore?(scores: PluginNodeScore[], pod: ReadonlyPod, state: CycleState): Verdict;
}

/** Reserves what the Pod needs on its node, after the node has been chosen. */
export interface ReservePlugin extends Plugin {
  reserve(pod: ReadonlyPod, nodeName: string, state: CycleState): Verdict;
  /** Undoes `reserve` if the Pod can't be bound. Must not fail. Plugins are unreserved in reverse order. */
  unreserve(pod: ReadonlyPod, nodeName: string, state: CycleState): Awaitable<void>;
}

/** Allows, rejects or delays the binding of a Pod to its node. */
export interface PermitPlugin extends Plugin {
  /**
   * Return `Status.wait()` to delay the binding. The Pod then waits until a plugin calls `allow` or `reject`
   * on `handle.waitingPod(uid)`, or until the timeout.
   */
  permit(
    pod: ReadonlyPod,
    nodeName: string,
    state: CycleState,
  ): Awaitable<Status | undefined | void | { readonly status: Status; readonly timeout: string | number }>;
}

/** Prepares what the Pod needs, such as a volume, before the Pod is bound to its node. */
export interface PreBindPlugin extends Plugin {
  /** Return `Status.skip()` if `preBind` has nothing to do for this Pod. */
  preBindPreFlight?(pod: ReadonlyPod, nodeName: string, state: CycleState): Verdict;
  preBind(pod: ReadonlyPod, nodeName: string, state: CycleState): Verdict;
}

/** Binds the Pod to its node. To leave that to the next plugin, return `Status.skip()`. */
export interface BindPlugin extends Plugin {
  bind(pod: ReadonlyPod, nodeName: string, state: CycleState): Verdict;
}

/** Runs after the Pod has been bound to its node. */
export interface PostBindPlugin extends Plugin {
  postBind(pod: ReadonlyPod, nodeName: string, state: CycleState): Awaitable<void>;
}

/**
 * One part of a Pod's signature (see `SignPlugin`): a field that a plugin reads, such as the tolerations.
 * Plugins that read the same field use the same key.
 */
export interface SignFragment {
  readonly key: string;
  /** A JSON value. */
  readonly value: unknown;
}

/** Lists the Pod fields a plugin reads (a "signature"). Pods with equal signatures can share node scores. */
export interface SignPlugin extends Plugin {
  /** Returns a key and value for each of those fields, or a Status if the Pod can't share node scores. */
  signPod(pod: ReadonlyPod): readonly SignFragment[] | Status;
}

/** A plugin with any of the extension points. */
export type AnyPlugin = Plugin &
  Partial<
    Omit<PreEnqueuePlugin, 'name'> &
      Omit<QueueSortPlugin, 'name'> &
      Omit<PreFilterPlugin, 'name'> &
      Omit<FilterPlugin, 'name'> &
      Omit<PostFilterPlugin, 'name'> &
      Omit<PreScorePlugin, 'name'> &
      Omit<ScorePlugin, 'name'> &
      Omit<ReservePlugin, 'name'> &
      Omit<PermitPlugin, 'name'> &
      Omit<PreBindPlugin, 'name'> &
      Omit<BindPlugin, 'name'> &
      Omit<PostBindPlugin, 'name'> &
      Omit<SignPlugin, 'name'>
  >;

/** Creates a plugin each time that a scheduler starts, so the plugin can keep state in the variables of `create`. */
export interface PluginFactory<Args = unknown, P extends Partial<Plugin> = Partial<AnyPlugin>> {
  /** The plugin gets this name, too. */
  readonly name: string;
  readonly defaultArgs?: Args;
  /** `args` is `defaultArgs`, merged with `pluginConfig` from the scheduler's config. */
  create(args: Args, handle: Handle): P;
}

/** A plugin, or a factory that creates one. */
export type PluginOrFactory = AnyPlugin | PluginFactory;

/** The resources that the scheduler keeps a copy of. */
export type ListedResource =
  | 'nodes'
  | 'pods'
  | 'namespaces'
  | 'services'
  | 'replicationcontrollers'
  | 'replicasets'
  | 'statefulsets'
  | 'poddisruptionbudgets'
  | 'persistentvolumes'
  | 'persistentvolumeclaims'
  | 'storageclasses'
  | 'csinodes'
  | 'csidrivers'
  | 'csistoragecapacities'
  | 'volumeattachments'
  | 'resourceclaims';

/** A Pod whose binding is delayed by a Permit plugin. */
export interface WaitingPod {
  readonly pod: ReadonlyPod;
  /** The plugins that the Pod is waiting for. */
  readonly pendingPlugins: readonly string[];
  allow(plugin: string): void;
  reject(plugin: string, message: string): void;
}

/** Describes what `handle.tally` counts across the nodes, such as the matching Pods in each zone. */
export interface Tally<T> {
  /**
   * The cache key for the counts. Include your plugin's name and any settings that affect the counts,
   * such as a label selector. Leave out nodes and their Pods, because the cache already tracks those.
   */
  readonly key: string;
  start(): T;
  /** Adds this node's numbers, such as how many Pods match, to `counts`. Subtracts them if `by` is -1. */
  count(counts: T, node: NodeInfo, by: 1 | -1): void;
}

/** A node where preemption could make room. `victims` are the Pods to delete, most important first. */
export interface PreemptionCandidate {
  readonly node: string;
  readonly victims: readonly ReadonlyPod[];
  readonly budgetViolations: number;
}

/** A plugin's access to the scheduler and the cluster. */
export interface Handle {
  /** A client for the API server. It sends requests as the scheduler's user. */
  readonly client: ApiClient;
  /** All nodes, as they were when the scheduler started to place the current Pod. */
  nodes(): readonly NodeInfo[];
  node(name: string): NodeInfo | undefined;
  /** Nodes with Pods that have affinity or anti-affinity to other Pods. */
  nodesWithAffinity(): readonly NodeInfo[];
  /** Nodes with a Pod whose `podAntiAffinity` has a `requiredDuringScheduling…` term. */
  nodesWithRequiredAntiAffinity(): readonly NodeInfo[];
  /** Runs a Tally over all nodes and returns the counts, such as the matching Pods in each zone. */
  tally<T>(tally: Tally<T>): T;
  /** All objects of a kind, from the scheduler's own copy. */
  list(resource: ListedResource): readonly DeepReadonly<KubeObject>[];
  /** One object, by its name, or by `namespace/name` if it has a namespace. */
  get(resource: ListedResource, key: string): DeepReadonly<KubeObject> | undefined;
  /** Resolves after `span` of simulated time, such as `'2s'`. Await it, or use `.then` to act later. */
  sleep(span: Duration): Promise<void>;
  /** Creates a VolumeBinder, which binds a Pod's claims to matching volumes. */
  volumeBinder(bindTimeoutSeconds: number): Promise<VolumeBinder>;
  /**
   * Runs the Filter plugins for one node. Pods whose `nominatedNodeName` is this node are treated as
   * already running there, unless they have a lower priority than `pod`.
   */
  runFilters(pod: ReadonlyPod, node: NodeInfo, state: CycleState): Awaitable<Status | undefined>;
  runAddPod(
    pod: ReadonlyPod,
    added: PodInfo,
    node: NodeInfo,
    state: CycleState,
  ): Awaitable<Status | undefined>;
  runRemovePod(
    pod: ReadonlyPod,
    removed: PodInfo,
    node: NodeInfo,
    state: CycleState,
  ): Awaitable<Status | undefined>;
  /** The Pods that are nominated for the node: they aren't bound yet, but are expected to run there. */
  nominatedPods(nodeName: string): readonly ReadonlyPod[];
  waitingPod(uid: string): WaitingPod | undefined;
  /** Whether preemption is still deleting Pods to make room for the Pod with this uid. */
  isPreempting(uid: string): boolean;
  /**
   * Asks the extenders (the scheduler's webhooks) which preemption candidates they accept. Returns undefined
   * if there are no extenders.
   */
  callExtenders?(
    pod: ReadonlyPod,
    candidates: readonly PreemptionCandidate[],
  ): Promise<readonly PreemptionCandidate[] | Status> | undefined;
  /** Deletes lower-priority Pods (`victims`) in the background, to make room for the Pod `preemptor`. */
  preempt(preemptor: ReadonlyPod, victims: readonly ReadonlyPod[], nodeName: string): void;
}

/** Why a Pod doesn't fit on any node. */
export interface Diagnosis {
  readonly nodeToStatus: NodeToStatus;
  readonly unschedulablePlugins: Set<string>;
  readonly pendingPlugins: Set<string>;
  preFilterMessage: string;
  postFilterMessage: string;
}

/** Creates an empty record of why a Pod doesn't fit on any node. */
export const newDiagnosis = (): Diagnosis => ({
  nodeToStatus: new NodeToStatus(),
  unschedulablePlugins: new Set(),
  pendingPlugins: new Set(),
  preFilterMessage: '',
  postFilterMessage: '',
});

/** Records which plugin rejected the Pod. Source: `Diagnosis.AddPluginStatus`. */
export function addPluginStatus(diagnosis: Diagnosis, status: Status): void {
  if (status.plugin === '') return;
  if (status.code === 'Pending') diagnosis.pendingPlugins.add(status.plugin);
  else if (status.rejected) diagnosis.unschedulablePlugins.add(status.plugin);
}

/** Counts the nodes for each rejection reason. Returns sorted texts such as `1 Insufficient cpu`. */
export function countReasons({ nodes, absent }: NodeToStatus, nodeCount: number): string[] {
  const counts = new Map<string, number>();
  const add = (status: Status, by: number): void => {
    for (const reason of status.reasons) counts.set(reason, (counts.get(reason) ?? 0) + by);
  };
  for (const status of nodes.values()) add(status, 1);
  if (nodes.size < nodeCount) add(absent, nodeCount - nodes.size);
  return [...counts].map(([reason, count]) => `${count} ${reason}`).sort();
}
