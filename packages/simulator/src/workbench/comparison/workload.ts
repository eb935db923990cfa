/**
 * Turns a cluster file into the objects that a scheduler would see, by doing the work of the controllers and
 * the API server.
 */

import type { Node, Pod } from '../../api/generated/core-v1.ts';
import { deepCopy, deepFreeze, type KubeObject, objectKey } from '../../api/object.ts';
import type { PriorityClass } from '../../api/types/scheduling-v1.ts';
import { type ClusterFile, ClusterFileError } from '../export/cluster-file.ts';
import { setDefaults } from '../export/defaults.ts';
import {
  appOf,
  coveredBy,
  createOwnedPods,
  isFixed,
  LISTED_PODS,
  OWNER_KINDS,
  type Owner,
  ownerOf,
  qualifiedName,
} from '../export/owners.ts';
import { Disks } from './disks.ts';
import { zoneOf } from './figures.ts';

export interface Workload {
  readonly nodes: readonly Node[];
  /** All Pods. Only those that aren't rescheduled, such as DaemonSets' Pods, have a `nodeName`. */
  readonly pods: readonly Pod[];
  /** The other objects that plugins read, such as the ReplicaSets that the default spreading needs. */
  readonly others: readonly KubeObject[];
  /** The node that each Pod has in the cluster file, by the Pod's index. */
  readonly runsOn: Readonly<Record<number, string>>;
  /** The zone of each Pod's disks, by the Pod's index. */
  readonly diskZones: Readonly<Record<number, string>>;
  /** Why a Pod is pinned to its node (see kept-pods.ts), by the Pod's index. */
  readonly kept: Readonly<Record<number, string>>;
}

/**
 * Builds the workload. Throws a ClusterFileError if it has no nodes, no Pods to schedule, or too many Pods.
 */
export function buildWorkload(file: ClusterFile): Workload {
  const nodes = file.ofKind<Node>('Node').map((node) => completeNode(deepCopy(node), file.objects.get(node)));
  const byName = new Map(nodes.map((node) => [node.metadata.name, node]));
  const pods = allPods(file, nodes).filter((pod) => !isFixed(pod) || byName.has(pod.spec?.nodeName));
  if (nodes.length === 0 || pods.every(isFixed))
    throw new ClusterFileError(
      1,
      `This cluster has no ${nodes.length === 0 ? 'nodes' : 'Pods to schedule'}. It needs Nodes and Deployments, or the output of \`kubectl get nodes,pods -A -o yaml\`.`,
    );
  const classes = file.ofKind<PriorityClass>('PriorityClass');
  const runsOn: Record<number, string> = {};
  const disks = new Disks();
  for (const [index, pod] of pods.entries()) {
    const node = byName.get(pod.spec?.nodeName);
    if (node) runsOn[index] = node.metadata.name ?? '';
    completePod(pod, classes);
    if (!isFixed(pod)) disks.add(pod, index, zoneOf(node));
  }
  const declared = deepCopy(file.ofKind<KubeObject>('Service', 'PodDisruptionBudget'));
  for (const object of declared) setDefaults(object);
  const others = [...namespacesOf(file, pods), ...declared, ...reconstructOwners(pods), ...disks.objects];
  return deepFreeze({ nodes, pods, others, runsOn, diskZones: disks.zones, kept: {} });
}

/**
 * Returns the file's Pods, plus those that its Deployments and other owners would create. Skips an owner
 * whose Pods are already in the file, unless it has a `LISTED_PODS` annotation.
 */
function allPods(file: ClusterFile, nodes: readonly Node[]): Pod[] {
  const pods = deepCopy(file.ofKind<Pod>('Pod'));
  const isCovered = coveredBy(pods);
  const keys = new Set(pods.map((pod) => qualifiedName(pod, pod.metadata.name)));
  for (const owner of file.ofKind<Owner>(...OWNER_KINDS))
    if (owner.metadata.annotations?.[LISTED_PODS] || !isCovered(owner))
      pods.push(...createOwnedPods(owner, nodes, keys, file.objects.get(owner)));
  return pods;
}

/** Returns all namespaces, with the name label that the API server adds and a `namespaceSelector` can use. */
function namespacesOf(file: ClusterFile, pods: readonly Pod[]): KubeObject[] {
  const declared = new Map(
    file.ofKind<KubeObject>('Namespace').map(({ metadata }) => [metadata.name, metadata]),
  );
  const names = new Set([...declared.keys(), ...pods.map(({ metadata }) => metadata.namespace)]);
  return [...names].map((name = '') => {
    const labels = { ...declared.get(name)?.labels, 'kubernetes.io/metadata.name': name };
    return { apiVersion: 'v1', kind: 'Namespace', metadata: { ...declared.get(name), name, labels } };
  });
}

function completeNode(node: Node, line = 1): Node {
  setDefaults(node);
  const { name = '', labels } = node.metadata;
  if (!node.status?.allocatable)
    throw new ClusterFileError(
      line,
      `The Node ${name} needs \`status.allocatable\`, with its cpu and memory.`,
    );
  node.metadata.labels = { 'kubernetes.io/hostname': name, 'kubernetes.io/os': 'linux', ...labels };
  node.status.allocatable['pods'] ??= '110';
  return node;
}

function completePod(pod: Pod, classes: readonly PriorityClass[]): void {
  setDefaults(pod);
  const { spec } = pod;
  const priorityClass = classes.find(({ metadata, globalDefault }) =>
    spec.priorityClassName ? metadata.name === spec.priorityClassName : globalDefault,
  );
  // Make up the owner UIDs that a pasted export has lost. The hash tells a Deployment's ReplicaSets apart.
  const hash = pod.metadata.labels?.['pod-template-hash'];
  for (const owner of pod.metadata.ownerReferences ?? [])
    owner.uid ||= [owner.kind, owner === ownerOf(pod) ? appOf(pod) : owner.name, hash].join(' ').trim();
  spec.priority ??= priorityClass?.value ?? 0;
  spec.preemptionPolicy ??= priorityClass?.preemptionPolicy ?? 'PreemptLowerPriority';
  spec.schedulerName ??= 'default-scheduler';
  // The file has no devices, so a Pod that claimed one would never fit.
  delete spec.resourceClaims;
  if (!isFixed(pod)) delete spec.nodeName;
  pod.status = { phase: 'Pending' };
}

/**
 * Reconstructs the ReplicaSets and StatefulSets that an export lacks. Each selects the labels that all its
 * Pods share.
 */
function reconstructOwners(pods: readonly Pod[]): KubeObject[] {
  const owners = new Map<
    string,
    KubeObject & { spec: { selector: { matchLabels: Record<string, string> } } }
  >();
  for (const pod of pods) {
    const { kind = '', name = '' } = ownerOf(pod) ?? {};
    if (kind !== 'ReplicaSet' && kind !== 'StatefulSet') continue;
    const { namespace = 'default', labels = {} } = pod.metadata;
    const owner = { apiVersion: 'apps/v1', kind, metadata: { name, namespace } };
    const key = `${kind} ${objectKey(owner)}`;
    const shared = Object.entries(owners.get(key)?.spec.selector.matchLabels ?? labels);
    const matchLabels = Object.fromEntries(shared.filter(([label, value]) => labels[label] === value));
    owners.set(key, { ...owner, spec: { selector: { matchLabels } } });
  }
  return [...owners.values()];
}
