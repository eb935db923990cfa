/** Turns a cluster file into what the scheduler would see: the work of the controllers and the API server. */

import type { Node, Pod } from '../api/generated/core-v1.ts';
import { deepCopy, deepFreeze, type KubeObject, objectKey } from '../api/object.ts';
import type { PriorityClass } from '../api/types/scheduling-v1.ts';
import { setDefaults } from '../export/defaults.ts';
import { RandomStream } from '../sim/random.ts';
import { type ClusterFile, ClusterFileError, PODS_MAX, tooLarge } from './cluster-file.ts';

export interface Workload {
  readonly nodes: readonly Node[];
  /** Only the Pods that stay where they are have a `nodeName`. */
  readonly pods: readonly Pod[];
  /** The other objects that plugins read, such as the ReplicaSets that the default spreading needs. */
  readonly others: readonly KubeObject[];
}

interface Owner extends KubeObject {
  spec?: { replicas?: number; parallelism?: number; selector?: object; template?: Partial<Pod> };
}

export const ownerOf = ({ metadata }: KubeObject): { kind: string; name: string } | undefined =>
  metadata.ownerReferences?.find(({ controller }) => controller) ?? metadata.ownerReferences?.[0];

export const isFixed = (pod: Pod): boolean => ['DaemonSet', 'Node'].includes(ownerOf(pod)?.kind ?? '');

const inNamespace = ({ metadata: { namespace = 'default' } }: KubeObject, name = ''): string =>
  namespace === 'default' ? name : `${namespace}/${name}`;

/** A Pod's app is its owner. A Deployment names its ReplicaSets after itself and a hash, which is left out. */
export function appOf(pod: Pod): string {
  const { name, labels = {} } = pod.metadata;
  const owner = ownerOf(pod)?.name.replace(`-${labels['pod-template-hash']}`, '');
  return inNamespace(pod, owner ?? labels['app'] ?? labels['app.kubernetes.io/name'] ?? name);
}

/** Throws a ClusterFileError if there's nothing to compare, or too much. */
export function workloadOf(file: ClusterFile): Workload {
  const nodes = file.ofKind<Node>('Node').map((node) => completeNode(deepCopy(node), file.objects.get(node)));
  const names = new Set(nodes.map(({ metadata }) => metadata.name));
  const pods = file
    .ofKind<Pod>('Pod')
    .filter((pod) => !isFixed(pod) || names.has(pod.spec?.nodeName))
    .map((pod) => deepCopy(pod));
  const appsWithPods = new Set(pods.filter(ownerOf).map(appOf));
  const keys = new Set(pods.map((pod) => inNamespace(pod, pod.metadata.name)));
  for (const owner of file.ofKind<Owner>('Deployment', 'ReplicaSet', 'StatefulSet', 'Job'))
    if (ownerOf(owner)?.kind !== 'Deployment' && !appsWithPods.has(inNamespace(owner, owner.metadata.name)))
      pods.push(...replicasOf(owner, keys, file.objects.get(owner)));
  if (nodes.length === 0 || pods.every(isFixed))
    throw new ClusterFileError(
      1,
      `This cluster has no ${nodes.length === 0 ? 'nodes' : 'Pods to schedule'}. It needs Nodes and Deployments, or the output of \`kubectl get nodes,pods -A -o yaml\`.`,
    );
  const classes = file.ofKind<PriorityClass>('PriorityClass');
  for (const pod of pods) completePod(pod, classes);
  const others = deepCopy(file.ofKind<KubeObject>('Namespace', 'Service', 'PodDisruptionBudget'));
  for (const object of others) setDefaults(object);
  return deepFreeze({ nodes, pods, others: [...others, ...ownersOf(pods)] });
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

/** @param keys the names that are taken. The new Pods' names are added. */
function replicasOf(owner: Owner, keys: Set<string>, line = 1): Pod[] {
  const { name, namespace = 'default' } = owner.metadata;
  const { parallelism = 1, replicas = parallelism, template } = owner.spec ?? {};
  if (!Number.isInteger(replicas) || replicas < 0)
    throw new ClusterFileError(
      line,
      `In the ${owner.kind} ${name}, \`replicas\` should be 0 or a larger whole number.`,
    );
  if (!template?.spec?.containers?.length)
    throw new ClusterFileError(line, `The ${owner.kind} ${name} needs \`spec.template.spec.containers\`.`);
  if (keys.size + replicas > PODS_MAX) throw tooLarge(line);
  const kind = owner.kind === 'Deployment' ? 'ReplicaSet' : owner.kind;
  const ownerReferences = [
    { apiVersion: kind === 'Job' ? 'batch/v1' : 'apps/v1', kind, name, controller: true },
  ];
  const labels = {
    ...(owner.kind === 'Deployment' && { 'pod-template-hash': checksum(`${name}`) }),
    ...template.metadata?.labels,
  };
  let number = kind === 'StatefulSet' ? 0 : 1;
  return Array.from({ length: replicas }, () => {
    while (keys.has(inNamespace(owner, `${name}-${number}`))) number++;
    keys.add(inNamespace(owner, `${name}-${number}`));
    const metadata = { name: `${name}-${number}`, namespace, labels, ownerReferences };
    return { apiVersion: 'v1', kind: 'Pod', metadata, spec: deepCopy(template.spec) } as Pod;
  });
}

function completePod(pod: Pod, classes: readonly PriorityClass[]): void {
  setDefaults(pod);
  const { spec } = pod;
  const priorityClass = classes.find(({ metadata, globalDefault }) =>
    spec.priorityClassName ? metadata.name === spec.priorityClassName : globalDefault,
  );
  spec.priority ??= priorityClass?.value ?? 0;
  spec.preemptionPolicy ??= priorityClass?.preemptionPolicy ?? 'PreemptLowerPriority';
  spec.schedulerName ??= 'default-scheduler';
  if (!isFixed(pod)) delete spec.nodeName;
  pod.status = { phase: 'Pending' };
}

/** An export of Pods doesn't have their owners, so each owner selects the labels that all of its Pods share. */
function ownersOf(pods: readonly Pod[]): KubeObject[] {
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

export const checksum = (text: string): string => new RandomStream(0, text).hex(8);
