/** What the API server says about a failed node and its Pods, and what really runs. Times are in milliseconds since the failure. */

import { objectKey } from '@one-pod/simulator/api/object.ts';
import type { Node, Pod, ReplicaSet, TraceEvent } from '#engine';
import { columnsOf } from '../../../../../explain/questions/pod-columns.ts';
import { isReady } from '../../../../../explain/questions/pod-state.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf } from '../../../../../explain/questions/versions.ts';
import { msOf } from '../pod-status/spans.ts';
import { type DeletionCause, readDeletionCause, UNREACHABLE } from './deletion-cause.ts';

export type NodeFailure = 'power' | 'network' | 'kubelet';

export interface StoredPod {
  /** The Pod's number in the drawing. The failed node's Pods have the lowest, and new Pods the highest. */
  readonly number: number;
  /** kubectl's STATUS column. */
  readonly status: string;
}

export interface NodeState {
  readonly name: string;
  readonly failure: NodeFailure | undefined;
  /** Whether the Node object has been deleted. Its machine may still run. */
  readonly isDeleted: boolean;
  readonly isReady: boolean;
  readonly isTainted: boolean;
  readonly pods: readonly StoredPod[];
  /** The numbers of the Pods that have a running container on the machine. */
  readonly running: readonly number[];
}

export interface OutageSnapshot {
  readonly name: 'Before' | 'Failure' | 'Taint' | 'Wait' | 'Evict' | 'Replace' | 'Return' | 'End';
  readonly at: number;
  /** The node that failed, and one other. */
  readonly nodes: readonly [NodeState, ...NodeState[]];
  /** The numbers of the Pods that were created since the failure, and have no node. */
  readonly pending: readonly number[];
  /** The number of Pods with a running container, across all nodes. */
  readonly running: number;
  readonly isApiServerOff: boolean;
  readonly isControllerManagerOff: boolean;
}

export interface Facts {
  /** The replicas that all ReplicaSets asked for at the time of the failure. */
  readonly wanted: number;
  /** How long the failed node's first Pod tolerates the `unreachable` taint. Undefined means forever. */
  readonly tolerationSeconds?: number | undefined;
  readonly taintedAt?: number | undefined;
  readonly evictedAt?: number | undefined;
  readonly evictionCause?: DeletionCause | undefined;
  /** Set if the evicted Pod was removed from the API server without its kubelet's confirmation. */
  readonly forcedRemoval?: { readonly at: number; readonly cause: DeletionCause } | undefined;
  readonly backAt?: number | undefined;
  /** One snapshot for each phase that this run reaches, in order. */
  readonly snapshots: readonly [OutageSnapshot, ...OutageSnapshot[]];
}

/**
 * How long after the failure, the eviction and the node's return a snapshot is taken, so that it shows their
 * effects.
 */
const SILENCE_MS = 20_000;
const REPLACEMENT_MS = 5_000;
const RETURN_MS = 40_000;
/** Roughly how long a replacement Pod takes to start. */
const START_MS = 2_000;

type Fault = TraceEvent<'fault.began' | 'fault.ended'>;

function failureOf({ data }: Fault, node: string): NodeFailure | undefined {
  if ('node' in data) return data.node === node ? 'network' : undefined;
  if (!('component' in data)) return undefined;
  if (data.component === node) return 'power';
  return data.component === `kubelet/${node}` ? 'kubelet' : undefined;
}

const isOff = ({ events }: Run, component: string): boolean =>
  ofKind(events, 'fault.began', 'fault.ended').findLast(
    ({ data }) => 'component' in data && data.component === component,
  )?.kind === 'fault.began';

const nodeNames = (run: Run): string[] =>
  objectsOf<Node>(run, 'Node', 1).map(({ metadata }) => metadata.name ?? '');

export const lastFault = (run: Run, node: string): Fault | undefined =>
  ofKind(run.events, 'fault.began').findLast((fault) => failureOf(fault, node));

export const failedNodes = (run: Run): string[] => nodeNames(run).filter((node) => lastFault(run, node));

/** Returns the keys of the taints that evict Pods from a node. */
const evictingTaintsOf = (node: Node | undefined): string[] =>
  node?.spec.taints?.flatMap(({ key, effect }) => (effect === 'NoExecute' ? key : [])) ?? [];

/** Lists the failed node's Pods. Those that are never evicted, such as a DaemonSet's, come last. */
function listAffectedPods(run: Run, node: string, fault: TraceEvent): Pod[] {
  const remaining = objectsOf<Pod>(run, 'Pod').filter(({ metadata }) => !metadata.deletionTimestamp);
  const stays = (pod: Pod): number =>
    Number(remaining.some(({ metadata }) => metadata.uid === pod.metadata.uid));
  return objectsOf<Pod>(run, 'Pod', fault.id)
    .filter(({ spec }) => spec.nodeName === node)
    .sort((a, b) => stays(a) - stays(b));
}

export function read(run: Run, node: string): Facts | undefined {
  const fault = lastFault(run, node);
  if (!fault) return readHealthyCluster(run);
  const since = (event: TraceEvent | undefined): number | undefined => event && msOf(event) - msOf(fault);
  const later = run.events.slice(fault.id);
  const writes = ofKind(later, 'etcd.put');
  const pod = listAffectedPods(run, node, fault)[0];

  const end = since(later.at(-1)) ?? 0;
  const taintedAt = since(
    writes.find(
      ({ data }) =>
        data.key === `/registry/minions/${node}` &&
        evictingTaintsOf(data.value as Node).includes(UNREACHABLE),
    ),
  );
  const podKey = pod && `/registry/pods/${objectKey(pod)}`;
  const removal = ofKind(later, 'etcd.deleted').find(({ data }) => data.key === podKey);
  const eviction =
    writes.find(({ data }) => data.key === podKey && (data.value as Pod).metadata.deletionTimestamp) ??
    removal;
  const evictedAt = since(eviction);
  const removalCause = pod && removal && readDeletionCause(run, pod, removal);
  const forcedRemoval =
    removalCause && removalCause.kind !== 'kubelet'
      ? { at: since(removal) ?? 0, cause: removalCause }
      : undefined;
  const backAt = since(ofKind(later, 'fault.ended').find((each) => failureOf(each, node)));
  const getCommands = ofKind(later, 'command.started').filter(({ data }) => / get /.test(data.line));

  const until = Math.min(evictedAt ?? Infinity, backAt ?? Infinity);
  const times: [OutageSnapshot['name'], number][] = [['Failure', Math.min(SILENCE_MS, until / 2)]];
  if (taintedAt !== undefined) times.push(['Taint', taintedAt]);
  if (taintedAt !== undefined && taintedAt <= until) {
    // If the program ran `kubectl get` between the taint and the eviction, take the Wait snapshot then.
    const lookedAt = getCommands.map(since).findLast((at = 0) => at > taintedAt && at < until);
    times.push(['Wait', lookedAt ?? (until === Infinity ? end : (taintedAt + until) / 2)]);
  }
  if (evictedAt !== undefined) {
    // If the node is repaired soon after the eviction, take the Replace snapshot before the repair.
    const latest = backAt !== undefined && backAt > evictedAt + START_MS ? backAt - 1 : Infinity;
    times.push(['Evict', evictedAt], ['Replace', Math.min(evictedAt + REPLACEMENT_MS, latest)]);
  }
  if (backAt !== undefined) times.push(['Return', backAt + RETURN_MS]);

  const snapshotAt = createSnapshotReader(run, node, fault);
  const snapshots = times
    .toSorted(([, a], [, b]) => a - b)
    .map(([name, at]) => snapshotAt(name, Math.min(at, end)));
  const outcome = snapshotAt('End', end);
  const isOutcomeShown =
    JSON.stringify({ ...snapshots.at(-1), name: 'End', at: end }) === JSON.stringify(outcome);
  if (forcedRemoval || !isOutcomeShown) snapshots.push(outcome);
  return {
    wanted: objectsOf<ReplicaSet>(run, 'ReplicaSet', fault.id).reduce(
      (sum, { spec }) => sum + (spec?.replicas ?? 1),
      0,
    ),
    tolerationSeconds: pod?.spec.tolerations?.find(
      ({ key, effect }) => (!key || key === UNREACHABLE) && (!effect || effect === 'NoExecute'),
    )?.tolerationSeconds,
    taintedAt,
    evictedAt,
    evictionCause: pod && eviction && readDeletionCause(run, pod, eviction),
    forcedRemoval,
    backAt,
    snapshots: [snapshotAt('Before', -1), ...snapshots],
  };
}

/** Reads a run in which no node fails, as after a typo in the fault. Undefined if no Pod has a node. */
function readHealthyCluster(run: Run): Facts | undefined {
  const [node] = objectsOf<Pod>(run, 'Pod')
    .flatMap(({ spec }) => spec.nodeName ?? [])
    .sort();
  const end = run.events.at(-1);
  return node && end
    ? { wanted: 0, snapshots: [createSnapshotReader(run, node, end)('Before', 0)] }
    : undefined;
}

/** Returns a function that takes a snapshot of the failed node and one neighbor at a given time. */
function createSnapshotReader(
  whole: Run,
  failed: string,
  fault: TraceEvent,
): (name: OutageSnapshot['name'], at: number) => OutageSnapshot {
  const [before, after] = [objectsOf<Pod>(whole, 'Pod', fault.id), objectsOf<Pod>(whole, 'Pod')];
  const oldUids = new Set(before.map(({ metadata }) => metadata.uid));
  const keys = [...new Set([...listAffectedPods(whole, failed, fault), ...before, ...after].map(objectKey))];
  const numberOf = (key: string): number => (keys.includes(key) ? keys.indexOf(key) + 1 : keys.push(key));
  // The neighbor is the node that ends up with the newest Pod, or else the last one.
  const other = [...nodeNames(whole), ...after.map(({ spec }) => spec.nodeName)].findLast(
    (name) => name && name !== failed,
  );

  return (name, at) => {
    const events = whole.events.filter((event) => msOf(event) <= msOf(fault) + at);
    const run: Run = { events, untraced: whole.untraced.filter(({ after }) => after <= events.length) };
    const [nodes, pods] = [objectsOf<Node>(run, 'Node'), objectsOf<Pod>(run, 'Pod')];
    const containers = new Map(ofKind(events, 'container.state').map((event) => [event.data.id, event]));
    const running = [...containers.values()].filter(
      ({ data }) => data.state === 'running' && data.container !== 'pause',
    );
    const podsOf = (some: typeof running): number[] => [
      ...new Set(some.map(({ data }) => numberOf(data.pod))),
    ];

    const stateOf = (name: string): NodeState => {
      const node = nodes.find(({ metadata }) => metadata.name === name);
      const last = ofKind(events, 'fault.began', 'fault.ended').findLast((each) => failureOf(each, name));
      return {
        name,
        failure: last?.kind === 'fault.began' ? failureOf(last, name) : undefined,
        isDeleted: !node,
        isReady: isReady(node),
        isTainted: evictingTaintsOf(node).length > 0,
        pods: pods
          .filter(({ spec }) => spec.nodeName === name)
          .map((pod) => ({ number: numberOf(objectKey(pod)), status: columnsOf(pod, fault.at).status })),
        running: podsOf(running.filter(({ actor }) => actor === `containerd/${name}`)),
      };
    };
    return {
      name,
      at,
      nodes: [stateOf(failed), ...(other ? [stateOf(other)] : [])],
      pending: pods
        .filter(({ metadata, spec }) => !spec.nodeName && !oldUids.has(metadata.uid))
        .map((pod) => numberOf(objectKey(pod))),
      running: podsOf(running).length,
      isControllerManagerOff: isOff(run, 'kube-controller-manager'),
      isApiServerOff: isOff(run, 'kube-apiserver') || isOff(run, 'control-plane'),
    };
  };
}

export const lastSnapshotOf = ({ snapshots }: Facts): OutageSnapshot => snapshots.at(-1) ?? snapshots[0];

/** Formats a duration as minutes and seconds, such as `5:55`. */
export function formatMinutesAndSeconds(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
