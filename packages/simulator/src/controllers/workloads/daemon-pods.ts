/** Decides which nodes a DaemonSet runs on, and builds its Pods. Source: pkg/controller/daemon, 1.36.4. */
import type { Node, Pod, Toleration } from '../../api/generated/core-v1.ts';
import type { DaemonSet } from '../../api/types/daemonsets-v1.ts';
import { matchesRequiredNodeAffinity } from '../../plugin-api/scheduling/node-affinity.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { findUntoleratedTaint } from '../../plugin-api/scheduling/taints.ts';
import { buildPodFromTemplate } from '../pod-control.ts';

export const HASH_LABEL = 'controller-revision-hash';
const GENERATION_LABEL = 'pod-template-generation';
const GENERATION = 'deprecated.daemonset.template.generation';

/** The taints that every DaemonSet's Pods tolerate. */
const tolerated = [
  ['not-ready', 'NoExecute'],
  ['unreachable', 'NoExecute'],
  ['disk-pressure', 'NoSchedule'],
  ['memory-pressure', 'NoSchedule'],
  ['pid-pressure', 'NoSchedule'],
  ['unschedulable', 'NoSchedule'],
] as const;

function tolerationsOf({ spec }: DaemonSet): Toleration[] {
  const { tolerations = [], hostNetwork } = spec?.template.spec ?? {};
  const taints = hostNetwork ? [...tolerated, ['network-unavailable', 'NoSchedule'] as const] : tolerated;
  const added = taints.map(([name, effect]) => ({
    key: `node.kubernetes.io/${name}`,
    operator: 'Exists' as const,
    effect,
  }));
  const isAdded = ({ key, effect, operator, value }: Toleration): boolean =>
    added.some((one) => one.key === key && one.effect === effect && one.operator === operator && !value);
  return [...tolerations.filter((toleration) => !isAdded(toleration)), ...added];
}

/**
 * Whether the DaemonSet should start a Pod on the node (`runs`), and whether an existing Pod may remain
 * (`stays`).
 */
export function nodeShouldRunDaemonPod(
  set: DaemonSet,
  node: Node,
): { readonly runs: boolean; readonly stays: boolean } {
  const { name = '', labels = {} } = node.metadata;
  const pod: ReadonlyPod = buildPodFromTemplate(set.spec?.template, set);
  const isChosen = (pod.spec.nodeName ?? name) === name;
  if (!isChosen || !matchesRequiredNodeAffinity(pod, { name, labels })) return { runs: false, stays: false };
  const taints = node.spec.taints ?? [];
  const tolerations = tolerationsOf(set);
  const runs = !findUntoleratedTaint(taints, tolerations);
  return { runs, stays: runs || !findUntoleratedTaint(taints, tolerations, ['NoExecute']) };
}

/** Builds the Pod for one node. Its node affinity makes the scheduler bind it to that node. */
export function buildDaemonPod(set: DaemonSet, node: string, hash: string): Pod {
  const { template = {} } = set.spec ?? {};
  const generation = set.metadata.annotations?.[GENERATION];
  const terms = [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [node] }] }];
  const { affinity } = template.spec ?? {};
  const labels = {
    ...template.metadata?.labels,
    ...(generation !== undefined && { [GENERATION_LABEL]: generation }),
    [HASH_LABEL]: hash,
  };
  const spec = {
    containers: [],
    ...template.spec,
    affinity: {
      ...affinity,
      nodeAffinity: {
        ...affinity?.nodeAffinity,
        requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: terms },
      },
    },
    tolerations: tolerationsOf(set),
  };
  return buildPodFromTemplate({ metadata: { ...template.metadata, labels }, spec }, set);
}

/** The node that the Pod is for, whether it has been bound or not. */
export function targetNode({ spec }: Pod): string | undefined {
  const required = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  const field = required?.nodeSelectorTerms?.flatMap(({ matchFields = [] }) => matchFields)[0];
  return spec.nodeName || field?.values?.[0];
}

export const hasHash = ({ metadata }: Pod, hash: string): boolean => metadata.labels?.[HASH_LABEL] === hash;
