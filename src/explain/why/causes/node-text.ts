/** The sentences about nodes that can't run a Pod. */
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { code, count, formatList, formatNamed } from '../../words.ts';
import { conjugateForCount, domainName, formatRequirement, podNames } from '../format.ts';
import {
  insufficientResources,
  type ProblemTaint,
  type RefusalKind,
  refusalOf,
} from '../messages/refusals.ts';
import { formatAmount, formatResourceQuantity, resourceName, roundedDown } from '../resources.ts';
import type { NodeDetail, NodeObjection, PodGroup } from './unscheduled.ts';

/** For each reason to refuse a node, a phrase that can follow "3 nodes", and a title. */
const refusals: Record<RefusalKind, readonly [text: string, title: string]> = {
  excluded: ["aren't among the nodes that the Pod asks for by name", 'Asks for a node by name'],
  cordoned: ['are cordoned', 'Cordoned nodes'],
  notReady: ["aren't ready", "Nodes that aren't ready"],
  pressure: ['are low on memory, disk space or process IDs', 'Nodes under pressure'],
  taint: ["have a taint that the Pod doesn't tolerate", "A taint it doesn't tolerate"],
  profile: ["don't match the node affinity in the scheduler's profile", "The scheduler's profile"],
  labels: ["don't match the Pod's node selector or node affinity", 'No available node has the right labels'],
  ports: ["don't have the Pod's host port free", 'Its host port is taken'],
  podCount: ['have reached the maximum number of Pods', 'No room for another Pod'],
  resources: ["don't have enough", 'Not enough'],
  disk: ['have another Pod that uses the same disk', 'Its disk is in use'],
  claimInUse: ["can't mount a ReadWriteOncePod volume that another Pod is using", 'Its volume is in use'],
  volumeCount: ["can't attach any more volumes", 'Too many volumes'],
  volumePlace: ["can't reach the Pod's volume", "No working node can reach its disk, so the Pod can't start"],
  noVolume: ["have no volume that fits the Pod's claim", 'No volume fits its claim'],
  storage: ["don't have enough storage for a new volume", 'Not enough storage'],
  spreadLabel: ["lack a label that the Pod's spread constraints need", 'A spread constraint leaves no node'],
  spread: ['would spread the Pods too unevenly', 'A spread constraint leaves no node'],
  eitherAffinity: ['are ruled out by Pod affinity or anti-affinity', 'Pod affinity or anti-affinity'],
  affinity: ["aren't near the Pods that this one has to run with", 'Pod affinity leaves no node'],
  antiAffinity: ['are too close to a Pod that this one has to avoid', 'Anti-affinity leaves no node'],
  avoided: ["are ruled out by another Pod's anti-affinity", "Another Pod's anti-affinity"],
  features: ['lack a kubelet feature that the Pod needs', 'A missing kubelet feature'],
  devices: ["can't provide the devices that the Pod claims", 'No free device'],
  claim: ["can't run the Pod until it has its volume", 'Waiting for a volume'],
  conflict: ["can't match a node affinity that contradicts itself", 'Its node affinity contradicts itself'],
  other: ['are ruled out:', 'No node can run it'],
};

const problems: Record<ProblemTaint, string> = {
  'node.kubernetes.io/not-ready': "aren't ready",
  'node.kubernetes.io/unreachable': 'have stopped responding',
  'node.kubernetes.io/memory-pressure': 'are low on memory',
  'node.kubernetes.io/disk-pressure': 'are low on disk space',
  'node.kubernetes.io/pid-pressure': 'are low on process IDs',
  'node.kubernetes.io/network-unavailable': 'have no Pod network',
  'node.kubernetes.io/out-of-service': 'are out of service',
  'node.cloudprovider.kubernetes.io/uninitialized': 'are waiting for the cloud provider',
};

/**
 * Describes why nodes are ruled out, as a phrase that can follow "3 nodes". If the `previous` row was about a
 * missing label, a resource shortage points out that these nodes have the label.
 */
export function describeObjection(objection: NodeObjection, previous?: NodeObjection): string {
  switch (objection.kind) {
    case 'general':
      return refusals[objection.refusal][0];
    case 'unknown':
      return `${refusals.other[0]} ${objection.reasons.join(', ')}`;
    case 'resources':
      return previous?.kind === 'labels'
        ? `have the label${previous.selectors.length === 1 ? '' : 's'}, but not enough ${anyOf(objection.resources)}`
        : `${refusals.resources[0]} ${anyOf(objection.resources)}`;
    case 'pods and resources':
      return `have too many Pods and not enough ${anyOf(objection.resources)}`;
    case 'control plane':
      return 'are reserved for the control plane';
    case 'node problem':
      return problems[objection.taint];
    case 'taints':
      return `have ${formatNamed('taint', objection.taints)}, which the Pod doesn't tolerate`;
    case 'labels':
      return `lack ${formatNamed('label', objection.selectors)}`;
    case 'label rules':
      return `don't have labels that match ${formatList(objection.selectors.map(code))}`;
    case 'ports':
      return `have another Pod on ${formatNamed('host port', objection.ports.map(String))}`;
    case 'far volume':
      return `can't reach the volume for ${code(objection.claim)}, which needs ${formatList(objection.needs.map(formatRequirement).map(code))}`;
    case 'no volume':
      return `can't get a volume for the claim ${formatList(objection.claims.map(code), 'or')}`;
    case 'spread label':
      return `lack the label ${code(objection.label)}, which the Pod's spread constraint needs`;
    case 'spread':
      return `would put too many ${code(objection.group.selector)} Pods ${within(objection.group, 'one')} (${code(`maxSkew: ${objection.maxSkew}`)})`;
    case 'affinity':
      return `don't have ${formatList(objection.groups.map(neighbor))}, which this Pod's affinity requires`;
    case 'anti-affinity':
      return `are ruled out by anti-affinity: there's already ${formatList(objection.groups.map(neighbor), 'or')}`;
  }
}

const anyOf = (resources: readonly string[]): string => formatList(resources.map(resourceName), 'or');

function within({ topologyKey }: PodGroup, which: string): string {
  const domain = domainName(topologyKey);
  return `${domain === 'node' ? 'on' : 'in'} ${which} ${domain}`;
}

const neighbor = (group: PodGroup): string =>
  `a Pod ${group.selector && `with ${code(group.selector)} `}${within(group, 'the same')}`;

export const describeNextObjection = (nodes: number, next: NodeObjection): string =>
  `On top of that, ${nodes === 1 ? 'it' : 'they'} ${conjugateForCount(nodes, describeObjection(next))}.`;

/** Describes one node's problem, such as "1Gi free, 2Gi needed", for display after its name. */
export function describeNodeDetail(detail: NodeDetail, pod: ReadonlyPod): string | undefined {
  if (detail.kind === 'runs')
    return detail.pods.length > 0 ? `runs ${podNames(detail.pods, pod)}` : undefined;
  if (detail.kind === 'pod count') return `${detail.pods} of ${count(detail.most, 'Pod')}`;
  const { shortages, nominated } = detail;
  const freeText = shortages.length > 1 ? formatAmount : formatResourceQuantity;
  const texts = shortages.map(
    ({ resource, free, needed }) =>
      `${freeText(resource, roundedDown(resource, free))} free, ${formatResourceQuantity(resource, needed)} needed`,
  );
  if (nominated.length > 0) texts.push(`some is reserved for ${podNames(nominated, pod)}`);
  return texts.join('; ');
}

export function refusalTitle(reasons: readonly string[]): string {
  const refusal = refusalOf(reasons[0]);
  const [, title] = refusals[refusal];
  return refusal === 'resources' ? `${title} ${anyOf(insufficientResources(reasons))}` : title;
}
