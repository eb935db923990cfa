/** Makes the Pods of a Deployment, a StatefulSet, a Job or a DaemonSet, as their controllers would. */
import type { Node, Pod } from '../../api/generated/core-v1.ts';
import { deepCopy, type KubeObject } from '../../api/object.ts';
import { matchesRequiredNodeAffinity } from '../../plugin-api/scheduling/node-affinity.ts';
import { findUntoleratedTaint } from '../../plugin-api/scheduling/taints.ts';
import { RandomStream } from '../../sim/random.ts';
import { ClusterFileError, PODS_MAX, tooLargeError } from './cluster-file.ts';

export const OWNER_KINDS: readonly string[] = ['Deployment', 'ReplicaSet', 'StatefulSet', 'Job', 'DaemonSet'];

/** An annotation that lists an owner's Pods, one per line: `<name> <node or -> [creationTimestamp]`. */
export const LISTED_PODS = 'one-pod/pods';

export interface Owner extends KubeObject {
  spec?: {
    replicas?: number;
    parallelism?: number;
    completions?: number;
    completionMode?: string;
    manualSelector?: boolean;
    serviceName?: string;
    selector?: object;
    template?: Partial<Pod>;
  };
  status?: { succeeded?: number };
}

export const ownerOf = ({ metadata }: KubeObject): { kind: string; name: string } | undefined =>
  metadata.ownerReferences?.find(({ controller }) => controller) ?? metadata.ownerReferences?.[0];

/** Whether a Pod is tied to its node, because it's a DaemonSet's Pod or a static Pod. */
export const isFixed = (pod: Pod): boolean => ['DaemonSet', 'Node'].includes(ownerOf(pod)?.kind ?? '');

export const qualifiedName = ({ metadata: { namespace = 'default' } }: KubeObject, name = ''): string =>
  namespace === 'default' ? name : `${namespace}/${name}`;

/**
 * Returns the name of a Pod's app: its owner's name without a ReplicaSet's hash, or else its app label or its
 * own name. The namespace is prefixed unless it's `default`.
 */
export function appOf(pod: Pod): string {
  const { name, labels = {} } = pod.metadata;
  const owner = ownerOf(pod)?.name.replace(`-${labels['pod-template-hash']}`, '');
  return qualifiedName(pod, owner ?? labels['app'] ?? labels['app.kubernetes.io/name'] ?? name);
}

/**
 * Returns the kind of a Pod's owner. A ReplicaSet counts as a Deployment if the Pod has a
 * `pod-template-hash`.
 */
export function ownerKindOf(pod: Pod): string | undefined {
  const kind = ownerOf(pod)?.kind;
  return kind === 'ReplicaSet' && pod.metadata.labels?.['pod-template-hash'] ? 'Deployment' : kind;
}

/**
 * Returns a predicate for owners that need no Pods generated: those that own one of `pods`, and ReplicaSets
 * that belong to a Deployment.
 */
export function coveredBy(pods: readonly Pod[]): (object: KubeObject) => boolean {
  const owners = new Set(
    pods.flatMap((pod) => {
      const { kind, name } = ownerOf(pod) ?? {};
      if (!kind) return [];
      return [
        `${kind} ${qualifiedName(pod, name)}`,
        ...(kind === 'ReplicaSet' ? [`Deployment ${appOf(pod)}`] : []),
      ];
    }),
  );
  return (object) =>
    OWNER_KINDS.includes(object.kind) &&
    (ownerOf(object)?.kind === 'Deployment' ||
      owners.has(`${object.kind} ${qualifiedName(object, object.metadata.name)}`));
}

export const checksum = (text: string): string => new RandomStream(0, text).hex(8);

/** The names of the nodes on which a DaemonSet with this template runs. */
export const daemonNodes = (template: Pod, nodes: readonly Node[]): string[] =>
  nodes
    .filter(({ metadata: { name = '', labels = {} }, spec }) => {
      // The controller adds tolerations for a node's conditions, and for a cordon.
      const taints = (spec?.taints ?? []).filter(({ key }) => !key?.startsWith('node.kubernetes.io/'));
      return (
        matchesRequiredNodeAffinity(template, { name, labels }) &&
        !findUntoleratedTaint(taints, template.spec.tolerations)
      );
    })
    .map(({ metadata }) => metadata.name ?? '');

/**
 * Creates an owner's Pods from its template.
 * @param keys the Pod names that are taken. The new names are added to it.
 */
export function createOwnedPods(owner: Owner, nodes: readonly Node[], keys: Set<string>, line = 1): Pod[] {
  const { name, namespace = 'default' } = owner.metadata;
  const { template } = owner.spec ?? {};
  if (!template?.spec?.containers?.length)
    throw new ClusterFileError(line, `The ${owner.kind} ${name} needs \`spec.template.spec.containers\`.`);
  const listed = listedPods(owner, nodes);
  const replicas = owner.kind === 'DaemonSet' ? listed.length : (owner.spec?.replicas ?? podsAtOnce(owner));
  if (!Number.isInteger(replicas) || replicas < 0)
    throw new ClusterFileError(
      line,
      `In the ${owner.kind} ${name}, \`replicas\` should be 0 or a larger whole number.`,
    );
  if (keys.size + replicas > PODS_MAX) throw tooLargeError(line);
  const kind = owner.kind === 'Deployment' ? 'ReplicaSet' : owner.kind;
  const ownerReferences = [
    { apiVersion: kind === 'Job' ? 'batch/v1' : 'apps/v1', kind, name, controller: true },
  ];
  const labels = {
    ...(owner.kind === 'Deployment' && { 'pod-template-hash': checksum(`${name}`) }),
    ...template.metadata?.labels,
  };
  const shared = { ...template.metadata, uid: undefined, namespace, labels, ownerReferences };
  let number = kind === 'StatefulSet' ? 0 : 1;
  return Array.from({ length: replicas }, (_, index) => {
    let [podName = '', nodeName, creationTimestamp] = listed[index] ?? [];
    while (!podName || keys.has(qualifiedName(owner, podName))) podName = `${name}-${number++}`;
    keys.add(qualifiedName(owner, podName));
    return deepCopy<Pod>({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { ...shared, name: podName, ...(creationTimestamp && { creationTimestamp }) },
      spec: { ...template.spec, ...(nodeName && { nodeName }) },
    } as unknown as Pod);
  });
}

/** Returns how many Pods a Job runs at once: its parallelism, limited by the remaining completions. */
function podsAtOnce({ spec, status }: Owner): number {
  const { parallelism = 1, completions = Number.POSITIVE_INFINITY } = spec ?? {};
  return Math.min(parallelism, Math.max(0, completions - (status?.succeeded ?? 0)));
}

function listedPods(owner: Owner, nodes: readonly Node[]): string[][] {
  const lines = owner.metadata.annotations?.[LISTED_PODS]?.split('\n').filter((line) => line.trim());
  if (lines) return lines.map((line) => line.trim().split(/\s+/));
  if (owner.kind !== 'DaemonSet') return [];
  return daemonNodes(owner.spec?.template as Pod, nodes).map((node) => ['', node]);
}
