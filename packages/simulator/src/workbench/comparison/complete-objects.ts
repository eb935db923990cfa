/**
 * Fills in the fields of Pods and nodes that can be derived from the cluster file. Other fields, such as a
 * node's age or version, stay unset: a made-up value on every node would hide that a rule wasn't tested.
 */
import type { Node, Pod } from '../../api/generated/core-v1.ts';
import { deepCopy, deepFreeze } from '../../api/object.ts';
import { qosClass } from '../../api/qos-class.ts';
import { defaultPodSpec } from '../../apiserver/defaults/pod.ts';
import type { ClusterFile } from '../export/cluster-file.ts';
import { checksum, type Owner, ownerOf, qualifiedName } from '../export/owners.ts';
import type { Workload } from './workload.ts';

/**
 * Returns the workload with defaults, statuses and controllers' labels added. Call this after computing the
 * workload's digest, because the book's goals expect specific digests.
 * @param isTrimmed whether fields were stripped from a pasted export. Defaults mustn't replace those values.
 */
export function withCompleteObjects(workload: Workload, file: ClusterFile, isTrimmed: boolean): Workload {
  const podsInFile = new Set(file.ofKind<Pod>('Pod').map((pod) => qualifiedName(pod, pod.metadata.name)));
  const owners = new Map(
    file
      .ofKind<Owner>('StatefulSet', 'DaemonSet', 'Job')
      .map((owner) => [`${owner.kind} ${qualifiedName(owner, owner.metadata.name)}`, { owner, count: 0 }]),
  );
  const pods = workload.pods.map((original) => {
    const controller = owners.get(
      `${ownerOf(original)?.kind} ${qualifiedName(original, ownerOf(original)?.name)}`,
    );
    const isFromTemplate = controller && !podsInFile.has(qualifiedName(original, original.metadata.name));
    const pod = isFromTemplate
      ? withControllerFields(original, controller.owner, controller.count++)
      : original;
    const spec = isTrimmed ? pod.spec : withDefaults(pod.spec);
    return { ...pod, spec, status: { ...pod.status, qosClass: qosClass(pod) } };
  });
  return deepFreeze({
    ...workload,
    pods,
    nodes: isTrimmed ? workload.nodes : workload.nodes.map(withStatus),
  });
}

/**
 * Adds the labels, annotations and hostname that the owner's controller would set on its Pod. Leaves out a
 * StatefulSet's volume claims, because nothing would bind them.
 */
function withControllerFields(
  original: Pod,
  { kind, metadata: { name = '' }, spec: owner }: Owner,
  index: number,
): Pod {
  const pod = deepCopy<Pod>(original);
  const { metadata, spec } = pod;
  const hash = checksum(qualifiedName(pod, name));
  const labels: Record<string, string> = {};
  if (kind === 'DaemonSet') labels['controller-revision-hash'] = hash;
  if (kind === 'StatefulSet') {
    spec.hostname = metadata.name ?? '';
    if (owner?.serviceName) spec.subdomain = owner.serviceName;
    labels['controller-revision-hash'] = `${name}-${hash}`;
    labels['statefulset.kubernetes.io/pod-name'] = spec.hostname;
    labels['apps.kubernetes.io/pod-index'] = /\d+$/.exec(spec.hostname)?.[0] ?? `${index}`;
  }
  if (kind === 'Job' && !owner?.manualSelector)
    for (const prefix of ['', 'batch.kubernetes.io/']) {
      labels[`${prefix}job-name`] = name;
      labels[`${prefix}controller-uid`] = hash;
    }
  if (kind === 'Job' && owner?.completionMode === 'Indexed') {
    const completion = { 'batch.kubernetes.io/job-completion-index': `${index}` };
    Object.assign(labels, completion);
    metadata.annotations = { ...metadata.annotations, ...completion };
    spec.hostname = `${name}-${index}`;
  }
  metadata.labels = { ...labels, ...metadata.labels };
  return pod;
}

function withDefaults(original: Pod['spec']): Pod['spec'] {
  const spec = deepCopy<Pod['spec']>(original);
  spec.serviceAccountName ??= spec.serviceAccount ?? 'default';
  spec.enableServiceLinks ??= true;
  try {
    defaultPodSpec(spec);
  } catch {
    // Only the fields that scheduling needs are validated, so another one, such as a probe, may be malformed.
  }
  return spec;
}

const PRESSURES = {
  MemoryPressure: 'memory-pressure',
  DiskPressure: 'disk-pressure',
  PIDPressure: 'pid-pressure',
};

/** Adds default capacity and conditions. A node is healthy unless it has the taint for a bad condition. */
function withStatus(node: Node): Node {
  const has = (taint: string): boolean =>
    node.spec?.taints?.some(({ key }) => key === `node.kubernetes.io/${taint}`) ?? false;
  const conditions = [
    ...Object.entries(PRESSURES).map(([type, taint]) => ({ type, status: has(taint) ? 'True' : 'False' })),
    { type: 'Ready', status: has('unreachable') ? 'Unknown' : has('not-ready') ? 'False' : 'True' },
  ];
  return { ...node, status: { capacity: node.status.allocatable ?? {}, conditions, ...node.status } };
}
