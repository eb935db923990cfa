/**
 * Answers "What if this node were different?" It runs a Pod's scheduling cycle twice: once with the nodes as they
 * are, and once with one node changed. The running scheduler isn't affected, because the what-if has its own copy of
 * the cache, its own plugin instances and its own trace, and doesn't write anything.
 */
import { ApiClient } from '../api/client/client.ts';
import type { Node, Pod, Taint } from '../api/generated/core-v1.ts';
import { type DeepReadonly, deepCopy, deepFreeze, type Quantity } from '../api/object.ts';
import type { Labels } from '../api/selectors.ts';
import { checkQuantities, checkTaints } from '../api/validation/node-checks.ts';
import { CycleState, type Handle } from '../plugin-api/scheduling/framework.ts';
import type { ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import { Trace } from '../trace/trace.ts';
import type { SchedulerCache } from './cache/cache.ts';
import { compareDecisions, type Decision, decisionOf } from './decision.ts';
import { countAllNodes } from './fast-path/tallies.ts';
import { Framework } from './framework/framework-runtime.ts';
import type { Profile } from './framework/profile.ts';
import { schedulePod } from './schedule-one.ts';
import type { SearchContext } from './scheduling-context.ts';
import { cycleFailedEvent, diagnoseFailure } from './scheduling-failure.ts';

/** A change to one node. Anything you leave out stays the same. */
export interface NodeChange {
  /** The node's name, such as `node-2`. */
  readonly node: string;
  /** Labels to add or change. To remove a label, set it to null. */
  readonly labels?: Readonly<Record<string, string | null>>;
  /** Replaces all of the node's taints. `[]` removes them. */
  readonly taints?: readonly Taint[];
  /** New amounts for some of the node's allocatable resources, such as `{ cpu: '8' }`. */
  readonly allocatable?: Readonly<Record<string, Quantity>>;
  /** Whether the node is cordoned. */
  readonly unschedulable?: boolean;
}

/** What a what-if needs from the scheduler. The scheduler itself isn't changed. */
export interface WhatIfBasis {
  /** A copy of the scheduler's cache, which the what-if may change. */
  readonly cache: SchedulerCache;
  readonly context: Pick<SearchContext, 'sim' | 'percentageOfNodesToScore' | 'extenders'>;
  /** The index in the node list at which the Pod's last cycle began its search. */
  readonly nextStartNodeIndex: number;
  readonly handle: Handle;
  /** Creates the Pod's profile, and gives its plugins this handle. */
  profile(handle: Handle): Profile;
}

/**
 * Compares how the Pod would be placed now, with and without the change. If the Pod has a node, it's taken off that
 * node first. Batching is off, so no earlier ranking is reused. Throws an Error if there's no such node, the change
 * is empty, or the Pod is held back before its cycle starts.
 */
export async function whatIf(pod: ReadonlyPod, change: NodeChange, basis: WhatIfBasis): Promise<Decision> {
  const { cache } = basis;
  const node = cache.updateSnapshot().get(change.node)?.node;
  if (!node) {
    const names = cache.snapshot.names.slice(0, NAMES_MAX);
    throw new Error(`There's no node ${change.node}. The nodes are ${names.join(', ')}.`);
  }
  const changed = changedNode(node, change);
  const waiting = beforeScheduling(pod);
  cache.removePod(pod);
  const before = await runCycle(waiting, basis);
  cache.updateNode(changed);
  return compareDecisions(before, await runCycle(waiting, basis));
}

export const noSuchPod = (podKey: string): Error =>
  new Error(`The scheduler doesn't have a Pod ${podKey}. Either there isn't one, or it has finished.`);

/** The most node names that an error message lists. */
const NAMES_MAX = 10;

function changedNode(node: DeepReadonly<Node>, change: NodeChange): DeepReadonly<Node> {
  const { labels = {}, taints, allocatable = {}, unschedulable } = change;
  checkQuantities('allocatable', allocatable);
  checkTaints('taints', taints ?? []);
  const draft = deepCopy<Node>(node);
  const merged = Object.entries({ ...draft.metadata.labels, ...labels });
  draft.metadata.labels = Object.fromEntries(merged.filter(([, value]) => value !== null)) as Labels;
  draft.spec = {
    ...draft.spec,
    ...(taints && { taints: deepCopy<Taint[]>(taints) }),
    ...(unschedulable !== undefined && { unschedulable }),
  };
  draft.status = { ...draft.status, allocatable: { ...draft.status?.allocatable, ...allocatable } };
  return deepFreeze(draft);
}

/** The Pod as it was before it had a node. */
function beforeScheduling(pod: ReadonlyPod): ReadonlyPod {
  if (!pod.spec.nodeName) return pod;
  const draft = deepCopy<Pod>(pod);
  delete draft.spec.nodeName;
  delete draft.status?.nominatedNodeName;
  return deepFreeze(draft);
}

async function runCycle(pod: ReadonlyPod, basis: WhatIfBasis): Promise<Decision> {
  const { sim, percentageOfNodesToScore, extenders } = basis.context;
  const trace = new Trace(sim);
  const { cache } = basis;
  const handle = createReadOnlyHandle(basis, pod, () => framework);
  const { plugins, order } = basis.profile(handle);
  const framework = new Framework(sim, plugins, handle.nominatedPods, undefined, order);
  await framework.isolate();
  const gate = framework.runPreEnqueue(pod);
  if (gate)
    throw new Error(
      `The scheduler won't place ${pod.metadata.name} on any node yet, because ${gate.plugin} holds it back: ${gate.message}`,
    );
  const context: SearchContext = {
    sim,
    emit: trace.emitter('kube-scheduler'),
    framework,
    cache,
    queue: { schedulingCycle: 0 },
    percentageOfNodesToScore,
    extenders,
    nextStartNodeIndex: basis.nextStartNodeIndex,
  };
  const key = `${pod.metadata.namespace}/${pod.metadata.name}`;
  context.emit('cycle.started', { pod: key, attempt: 1 });
  const state = CycleState.of(pod, handle);
  const result = await schedulePod(context, state, pod);
  if (result.outcome !== 'scheduled')
    context.emit('cycle.failed', cycleFailedEvent(pod, await diagnoseFailure(context, state, pod, result)));
  const decision = decisionOf(trace.events, key, framework.swapped, cache.snapshot.names);
  if (!decision) throw new Error(`the cycle of ${key} has ended without a decision`);
  return decision;
}

/** A read-only version of the scheduler's handle that uses the copied nodes. */
function createReadOnlyHandle(basis: WhatIfBasis, pod: ReadonlyPod, framework: () => Framework): Handle {
  const { cache, handle } = basis;
  const { snapshot } = cache;
  const uid = pod.metadata.uid;
  const refuse = (): Promise<never> =>
    Promise.reject(
      new Error("Plugins can't send requests during whatIf. Use handle.list and handle.get to read objects."),
    );
  const list: Handle['list'] = (resource) => {
    if (resource === 'nodes') return snapshot.list.map(({ node }) => node);
    if (resource !== 'pods') return handle.list(resource);
    return handle.list(resource).map((other) => (other.metadata.uid === uid ? pod : other));
  };
  return {
    ...handle,
    client: new ApiClient({ roundTrip: refuse, watch: refuse }, 'what-if'),
    nodes: () => snapshot.list,
    node: (name) => snapshot.get(name),
    nodesWithAffinity: () => snapshot.withAffinity,
    nodesWithRequiredAntiAffinity: () => snapshot.withRequiredAntiAffinity,
    tally: (tally) => countAllNodes(tally, snapshot.list),
    list,
    get: (resource, objectKey) => {
      if (resource === 'nodes') return snapshot.get(objectKey)?.node;
      const object = handle.get(resource, objectKey);
      return resource === 'pods' && object?.metadata.uid === uid ? pod : object;
    },
    runFilters: (other, node, state) => framework().runFiltersWithNominatedPods(other, node, state),
    runAddPod: (other, added, node, state) => framework().runAddPod(other, added, node, state),
    runRemovePod: (other, removed, node, state) => framework().runRemovePod(other, removed, node, state),
    waitingPod: () => undefined,
    preempt: () => {},
  };
}
