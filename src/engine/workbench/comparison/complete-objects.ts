/**
 * Adds the fields that follow from the cluster file. It invents nothing that only the reader knows, such as a node's
 * age or version: the same value on every node would hide that a rule wasn't tested.
 */
import type { Node, Pod } from '../../api/generated/core-v1.ts';
import { deepCopy, deepFreeze } from '../../api/object.ts';
import { qosClass } from '../../api/qos-class.ts';
import { defaultPodSpec } from '../../apiserver/defaults/pod.ts';
import type { ClusterFile } from '../export/cluster-file.ts';
import { checksum, inNamespace, type Owner, ownerOf } from '../export/owners.ts';
import type { Workload } from './workload.ts';

/**
 * Call it after taking the digest, which the book's goals know.
 * @param isTrimmed a paste has removed real values, and defaults mustn't take their place
 */
export function withCompleteObjects(workload: Workload, file: ClusterFile, isTrimmed: boolean): Workload {
  const written = new Set(file.ofKind<Pod>('Pod').map((pod) => inNamespace(pod, pod.metadata.name)));
  const owners = new Map(
    file
      .ofKind<Owner>('StatefulSet', 'DaemonSet', 'Job')
      .map((owner) => [`${owner.kind} ${inNamespace(owner, owner.metadata.name)}`, { owner, count: 0 }]),
  );
  const pods = workload.pods.map((given) => {
    const made = owners.get(`${ownerOf(given)?.kind} ${inNamespace(given, ownerOf(given)?.name)}`);
    const isMade = made && !written.has(inNamespace(given, given.metadata.name));
    const pod = isMade ? fromController(given, made.owner, made.count++) : given;
    const spec = isTrimmed ? pod.spec : withDefaults(pod.spec);
    return { ...pod, spec, status: { ...pod.status, qosClass: qosClass(pod) } };
  });
  return deepFreeze({
    ...workload,
    pods,
    nodes: isTrimmed ? workload.nodes : workload.nodes.map(withStatus),
  });
}

/** Adds what tells an owner's Pods apart. A StatefulSet's claims stay out, because nothing would bind them. */
function fromController(
  given: Pod,
  { kind, metadata: { name = '' }, spec: owner }: Owner,
  index: number,
): Pod {
  const pod = deepCopy<Pod>(given);
  const { metadata, spec } = pod;
  const hash = checksum(inNamespace(pod, name));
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

function withDefaults(given: Pod['spec']): Pod['spec'] {
  const spec = deepCopy<Pod['spec']>(given);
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

/** A node is healthy unless it has the taint that goes with a bad condition. */
function withStatus(node: Node): Node {
  const has = (taint: string): boolean =>
    node.spec?.taints?.some(({ key }) => key === `node.kubernetes.io/${taint}`) ?? false;
  const conditions = [
    ...Object.entries(PRESSURES).map(([type, taint]) => ({ type, status: has(taint) ? 'True' : 'False' })),
    { type: 'Ready', status: has('unreachable') ? 'Unknown' : has('not-ready') ? 'False' : 'True' },
  ];
  return { ...node, status: { capacity: node.status.allocatable ?? {}, conditions, ...node.status } };
}
