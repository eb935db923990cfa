/** Constants and small accessors for Pods and nodes, shared by the code of `one-pod why`. */
import type { Node, NodeSelectorRequirement } from '@one-pod/simulator/api/generated/core-v1.ts';
import { controllerOf, type DeepReadonly } from '@one-pod/simulator/api/object.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';

export type Requirement = DeepReadonly<NodeSelectorRequirement>;

export const DEFAULT_SCHEDULER = 'default-scheduler';
/** The placeholder name for a Pod whose pasted events don't name it. */
export const UNNAMED = 'your-pod';
export const HOSTNAME = 'kubernetes.io/hostname';
export const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';

export const schedulerNameOf = ({ spec }: ReadonlyPod): string => spec.schedulerName || DEFAULT_SCHEDULER;

export const priorityOf = ({ spec }: ReadonlyPod): number => spec.priority ?? 0;

export const hasFinished = ({ status }: ReadonlyPod): boolean =>
  status?.phase === 'Succeeded' || status?.phase === 'Failed';

export const readinessOf = (node: DeepReadonly<Node> | undefined): string | undefined =>
  node?.status?.conditions?.find(({ type }) => type === 'Ready')?.status;

export const containerOf = ({ spec }: ReadonlyPod, name: string | undefined) =>
  [...(spec.initContainers ?? []), ...spec.containers].find((each) => each.name === name);

/** Whether a Pod belongs to one specific node, because it's a DaemonSet's Pod or a static Pod. */
export const isTiedToNode = (pod: ReadonlyPod): boolean =>
  ['DaemonSet', 'Node'].includes(controllerOf(pod)?.kind ?? '');

export const nodeAffinityTerms = ({ spec }: ReadonlyPod) =>
  spec.affinity?.nodeAffinity?.[REQUIRED]?.nodeSelectorTerms ?? [];

export const podAffinityTerms = ({ spec }: ReadonlyPod, kind: 'podAffinity' | 'podAntiAffinity') =>
  spec.affinity?.[kind]?.[REQUIRED] ?? [];

export const hardSpreadConstraints = ({ spec }: ReadonlyPod) =>
  (spec.topologySpreadConstraints ?? []).filter(
    ({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule',
  );
