import {
  type AffinityTerm,
  affinityTermsOf,
  termMatches,
} from '@one-pod/simulator/plugin-api/scheduling/affinity-terms.ts';
import { matchesNodeSelectorTerm } from '@one-pod/simulator/plugin-api/scheduling/node-affinity.ts';
import { HostPorts, hostPortsOf, type NodeInfo } from '@one-pod/simulator/plugin-api/scheduling/node-info.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { findUntoleratedTaint } from '@one-pod/simulator/plugin-api/scheduling/taints.ts';
import type { DryRun } from './dry-run.ts';
import { nodeAffinityTerms, type Requirement } from './pods.ts';

/** A pending Pod, and a node that the scheduler refuses for it. */
export interface Obstacle {
  readonly run: DryRun;
  readonly pod: ReadonlyPod;
  readonly node: NodeInfo;
  /** The scheduler's reasons to refuse the node. The first is the one to explain or fix. */
  readonly reasons: readonly string[];
}

export const untoleratedTaints = ({ pod, node }: Obstacle) =>
  node.taints.filter((taint) => findUntoleratedTaint([taint], pod.spec.tolerations));

export const selectorRequirements = ({ spec }: ReadonlyPod): Requirement[] =>
  Object.entries(spec.nodeSelector ?? {}).map(([key, value]) => ({ key, operator: 'In', values: [value] }));

export const unmetRequirements = (
  requirements: readonly Requirement[],
  node: Pick<NodeInfo, 'name' | 'labels'>,
): Requirement[] =>
  requirements.filter((requirement) => !matchesNodeSelectorTerm({ matchExpressions: [requirement] }, node));

/** Returns the requirements that the node fails, in the node affinity term that it's closest to matching. */
export function unmetAffinity({ pod, node }: Obstacle): Requirement[] {
  const terms = nodeAffinityTerms(pod)
    .filter(
      ({ matchFields = [] }) => matchFields.length === 0 || matchesNodeSelectorTerm({ matchFields }, node),
    )
    .map(({ matchExpressions = [] }) => unmetRequirements(matchExpressions, node));
  return terms.sort((a, b) => a.length - b.length)[0] ?? [];
}

export const takenPorts = ({ pod, node }: Obstacle): number[] => [
  ...new Set(hostPortsOf(pod).flatMap((port) => (node.usedPorts.conflicts(port) ? [port.port] : []))),
];

export function portUsers({ pod, node }: Obstacle): ReadonlyPod[] {
  const wanted = new HostPorts();
  for (const port of hostPortsOf(pod)) wanted.add(port);
  return node.pods.filter((other) => hostPortsOf(other).some((port) => wanted.conflicts(port)));
}

/** The Pods on `hosts` whose anti-affinity, or the pending Pod's, rules out the node. */
export function repellingPods({ run, pod, node }: Obstacle, hosts: readonly NodeInfo[]): ReadonlyPod[] {
  const podTerms = affinityTermsOf(pod).requiredAntiAffinity;
  return hosts.flatMap((host) => {
    const repels = (terms: readonly AffinityTerm[], other: ReadonlyPod): boolean =>
      terms.some(
        (term) =>
          Object.hasOwn(node.labels, term.topologyKey) &&
          host.labels[term.topologyKey] === node.labels[term.topologyKey] &&
          termMatches(
            term,
            other,
            run.cluster.get('namespaces', other.metadata.namespace ?? '')?.metadata.labels,
          ),
      );
    return host.podInfos
      .filter((other) => repels(podTerms, other.pod) || repels(other.terms.requiredAntiAffinity, pod))
      .map((other) => other.pod);
  });
}
