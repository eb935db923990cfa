/** What the four best-known Filter plugins look at on a node. */
import type { Node, Pod } from '#engine';
import { allocatableCpuOf } from '../scheduling/cpu.ts';

export interface NodeTraits {
  readonly isCordoned: boolean;
  /** The node's strongest taint. `soft` is PreferNoSchedule, and `hard` is NoSchedule or NoExecute. */
  readonly taint: 'none' | 'soft' | 'hard';
  /** The node's values for the labels from `labelKeysOf`, joined by commas. Empty if it has none of them. */
  readonly labels: string;
  /** The names of the resources that the node has any of, joined by spaces. */
  readonly resources: string;
  readonly cpuMillis: number;
  /** The total CPU requests of the Pods on the node, in millicores. */
  readonly takenMillis: number;
}

export const pluginsWithTraits: readonly string[] = [
  'NodeUnschedulable',
  'TaintToleration',
  'NodeAffinity',
  'NodeResourcesFit',
];

export function traitsOf(node: Node, labelKeys: readonly string[], takenMillis: number): NodeTraits {
  // Ignore the taint that every cordoned node gets, because `isCordoned` covers it.
  const taints = node.spec.taints?.filter(({ key }) => key !== 'node.kubernetes.io/unschedulable') ?? [];
  const isHard = taints.some(({ effect }) => effect !== 'PreferNoSchedule');
  // A Pod's `matchFields` can select a node's name as if it were a label.
  const labels: Record<string, string | undefined> = {
    ...node.metadata.labels,
    'metadata.name': node.metadata.name,
  };
  return {
    isCordoned: node.spec.unschedulable ?? false,
    taint: isHard ? 'hard' : taints.length > 0 ? 'soft' : 'none',
    // A label can have an empty value, as the control plane's role does.
    labels: labelKeys
      .flatMap((key) => labels[key] ?? [])
      .map((value) => value || 'set')
      .join(', '),
    resources: Object.entries(node.status.allocatable ?? {})
      .flatMap(([name, amount]) => (amount === '0' ? [] : name))
      .join(' '),
    cpuMillis: allocatableCpuOf(node),
    takenMillis,
  };
}

/** Returns the label keys that the Pod selects nodes by, or else the nodes' first key without a prefix. */
export function labelKeysOf({ spec }: Pod, nodes: readonly Node[]): string[] {
  const terms =
    spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms;
  const keys = [
    ...Object.keys(spec.nodeSelector ?? {}),
    ...(terms ?? []).flatMap(({ matchExpressions = [], matchFields = [] }) =>
      [...matchExpressions, ...matchFields].map(({ key }) => key),
    ),
  ];
  if (keys.length > 0) return [...new Set(keys)];
  const all = nodes.flatMap(({ metadata }) => Object.keys(metadata.labels ?? {}));
  return all.filter((key) => !key.includes('/')).slice(0, 1);
}
