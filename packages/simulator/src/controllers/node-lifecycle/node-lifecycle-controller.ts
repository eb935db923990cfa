/**
 * Monitors node health. After 50 seconds without a heartbeat, a node and its Pods are marked as not ready.
 * The node gets taints that keep new Pods away, and that make taint-eviction-controller.ts delete the
 * existing ones. Nodes that are cordoned, or short of memory or disk space, get taints too.
 * Source: pkg/controller/nodelifecycle/node_lifecycle_controller.go, 1.36.4.
 */

import type { Node, Pod, Taint } from '../../api/generated/core-v1.ts';
import { succeeds } from '../../api/status.ts';
import { millis, rfc3339, seconds } from '../../sim/time.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { updateStatus } from '../object-requests.ts';
import { type Lease, NodeHealth, readyConditionOf, unknownConditions } from './node-health.ts';
import { isSameTaint, swapTaints } from './node-taints.ts';

/** How often the nodes' health is checked (`--node-monitor-period`). */
const MONITOR_PERIOD = seconds(5);
/** How often the controller looks for nodes whose Pods have to be evicted (`NodeEvictionPeriod`). */
const NODE_EVICTION_PERIOD = millis(100);
/** The minimum time between evicting the Pods of two nodes in one zone (`--node-eviction-rate`). */
const EVICTION_INTERVAL = seconds(10);
/** A zone with at most this many nodes stops evicting Pods while it's unhealthy. */
const SMALL_ZONE_MAX = 50;
/** A zone is unhealthy if at least this share of its nodes, and more than two, aren't ready. */
const UNHEALTHY_SHARE = 0.55;
/** Replaces `EVICTION_INTERVAL` in a large, unhealthy zone. */
const SLOW_EVICTION_INTERVAL = seconds(100);

const unreachable: Taint = { effect: 'NoExecute', key: 'node.kubernetes.io/unreachable' };
const notReady: Taint = { effect: 'NoExecute', key: 'node.kubernetes.io/not-ready' };
const UNSCHEDULABLE = 'node.kubernetes.io/unschedulable';

/** Maps a node condition to the key of the NoSchedule taint that it causes. */
const conditionTaints: Readonly<Record<string, string>> = {
  'Ready=False': notReady.key,
  'Ready=Unknown': unreachable.key,
  'MemoryPressure=True': 'node.kubernetes.io/memory-pressure',
  'DiskPressure=True': 'node.kubernetes.io/disk-pressure',
  'NetworkUnavailable=True': 'node.kubernetes.io/network-unavailable',
  'PIDPressure=True': 'node.kubernetes.io/pid-pressure',
};
const managedTaintKeys = [...Object.values(conditionTaints), UNSCHEDULABLE];

export function startController({ sim, client, events, watch, queue }: ControllerContext): void {
  const health = new NodeHealth();
  const taintQueue = queue({ workers: 8, sync: taintByConditions });
  const evictionQueue = queue({ workers: 1, sync: evict });
  /** The earliest time at which each zone may evict another node's Pods. */
  const evictAt = new Map<string, number>();
  /** The nodes that the last check saw. The first check compares with the nodes that have a Lease. */
  let known: ReadonlySet<string> | undefined;
  const nodes = watch<Node>('/api/v1/nodes', onAddOrUpdate(taintQueue.enqueue));
  const pods = watch<Pod>('/api/v1/pods');
  const leases = watch<Lease>('/apis/coordination.k8s.io/v1/leases');

  const monitorQueue = queue({ workers: 1, sync: monitor });
  monitorQueue.add('nodes');

  async function monitor(key: string): Promise<void> {
    sim.cause = undefined;
    monitorQueue.addAfter(key, MONITOR_PERIOD);
    // A real kube-controller-manager exits without the API server. After its restart, each node's grace period
    // starts over.
    if (sim.outages.has('kube-apiserver') || sim.outages.has('kube-controller-manager')) {
      for (const name of nodes.keys()) health.forget(name);
      return;
    }
    recordNodeChanges();
    // If a request fails, the next check tries again.
    for (const node of [...nodes.values()]) await succeeds(checkHealth(node));
    // If no node is ready, the control plane is probably the one that's cut off, so cancel all evictions.
    if ([...nodes.values()].every((node) => readyConditionOf(node)?.status !== 'True'))
      for (const node of nodes.values()) await swapTaints(client, node, [], [unreachable, notReady]);
  }

  function recordNodeChanges(): void {
    const names = new Set(nodes.keys());
    known ??= new Set(
      [...leases.values()].flatMap(({ metadata: { namespace, name } }) =>
        namespace === 'kube-node-lease' && name ? [name] : [],
      ),
    );
    const record = (name: string, reason: string, what: string): void => {
      const node = nodeReference(name, nodes.get(name)?.metadata.uid);
      events.event(node, 'Normal', reason, `Node ${name} event: ${what} Controller`);
    };
    for (const name of names)
      if (!known.has(name)) record(name, 'RegisteredNode', `Registered Node ${name} in`);
    for (const name of known)
      if (!names.has(name)) {
        health.forget(name);
        record(name, 'RemovingNode', `Removing Node ${name} from`);
      }
    known = names;
  }

  async function checkHealth(node: Node): Promise<void> {
    const { name = '', uid } = node.metadata;
    const before = readyConditionOf(node)?.status;
    let current = node;
    if (health.isSilent(node, leases.get(`kube-node-lease/${name}`), sim.now) && before !== 'Unknown') {
      const status = { ...node.status, conditions: unknownConditions(node, sim.now) };
      current = await updateStatus(client, node, status);
    }
    const readyStatus = readyConditionOf(current)?.status;
    if (readyStatus === 'True') {
      await swapTaints(client, current, [], [unreachable, notReady]);
      return;
    }
    if (readyStatus !== undefined) evictionQueue.addAfter(name, NODE_EVICTION_PERIOD);
    if (before !== 'True') return;
    const message = `Node ${name} status is now: NodeNotReady`;
    events.event(nodeReference(name, uid), 'Normal', 'NodeNotReady', message);
    for (const pod of [...pods.values()]) if (pod.spec.nodeName === name) await markNotReady(pod);
  }

  async function markNotReady(pod: Pod): Promise<void> {
    const { conditions = [] } = pod.status;
    if (!conditions.some(({ type, status }) => type === 'Ready' && status !== 'False')) return;
    const lastTransitionTime = rfc3339(sim.now);
    const status = {
      ...pod.status,
      conditions: conditions.map((condition) =>
        condition.type === 'Ready' ? { ...condition, status: 'False', lastTransitionTime } : condition,
      ),
    };
    if (await succeeds(updateStatus(client, pod, status)))
      events.event(pod, 'Warning', 'NodeNotReady', 'Node is not ready');
  }

  /** Adds the NoExecute taint that evicts an unready node's Pods, unless its zone's rate limit forbids it. */
  async function evict(name: string): Promise<void> {
    const node = nodes.get(name);
    const status = node && readyConditionOf(node)?.status;
    if (!node || !status || status === 'True') return;
    const [taint, opposite] = status === 'Unknown' ? [unreachable, notReady] : [notReady, unreachable];
    const { taints = [] } = node.spec;
    if (taints.some((other) => isSameTaint(other, taint))) return;
    const zone = zoneOf(node);
    const interval = evictionInterval([...nodes.values()].filter((other) => zoneOf(other) === zone));
    // The zone is rate-limited. The next health check queues this node again.
    if (interval === undefined || sim.now < (evictAt.get(zone) ?? 0)) return;
    evictAt.set(zone, sim.now + interval);
    await swapTaints(client, node, [{ ...taint, timeAdded: rfc3339(sim.now) }], [opposite]);
  }

  async function taintByConditions(name: string): Promise<void> {
    const node = nodes.get(name);
    if (!node) return;
    const keys = (node.status.conditions ?? []).flatMap(
      ({ type, status }) => conditionTaints[`${type}=${status}`] ?? [],
    );
    if (node.spec.unschedulable) keys.push(UNSCHEDULABLE);
    const present = (node.spec.taints ?? []).filter(
      ({ effect, key }) => effect === 'NoSchedule' && managedTaintKeys.includes(key),
    );
    const timeAdded = rfc3339(sim.now);
    const added = keys
      .filter((key) => !present.some((taint) => taint.key === key))
      .map((key): Taint => ({ effect: 'NoSchedule', key, timeAdded }));
    const removed = present.filter(({ key }) => !keys.includes(key));
    await swapTaints(client, node, added, removed);
  }
}

const nodeReference = (name: string, uid = '') => ({
  kind: 'Node',
  apiVersion: 'v1',
  metadata: { name, uid },
});

const zoneOf = ({ metadata: { labels = {} } }: Node): string =>
  `${labels['topology.kubernetes.io/region']} ${labels['topology.kubernetes.io/zone']}`;

/** The minimum time between node evictions in a zone, or undefined if evictions are suspended there. */
function evictionInterval(zone: readonly Node[]): number | undefined {
  const unreadyCount = zone.filter((node) => readyConditionOf(node)?.status !== 'True').length;
  const isDisrupted =
    unreadyCount < zone.length && unreadyCount > 2 && unreadyCount / zone.length >= UNHEALTHY_SHARE;
  if (!isDisrupted) return EVICTION_INTERVAL;
  return zone.length > SMALL_ZONE_MAX ? SLOW_EVICTION_INTERVAL : undefined;
}
