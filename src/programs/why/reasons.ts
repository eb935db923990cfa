/** The scheduler's reasons in plain words. The patterns also match the wording of older versions of Kubernetes. */
import { insufficientResources, resourceName } from './resources.ts';
import { code, series } from './words.ts';

/** In the order of the Filter plugins: the pattern, what follows "3 nodes", and the summary. */
const refusals = {
  excluded: [
    /didn't satisfy plugin/,
    "aren't among the nodes that the Pod asks for by name",
    'Asks for a node by name',
  ],
  cordoned: [/were unschedulable|^NodeUnschedulable/, 'are cordoned', 'Cordoned nodes'],
  notReady: [/were not ready|^NodeNotReady/, "aren't ready", "Nodes that aren't ready"],
  pressure: [
    /had \w+ pressure|out of disk|^NodeUnder\w+Pressure|^NodeOutOfDisk/,
    'are low on memory, disk space or process IDs',
    'Nodes under pressure',
  ],
  taint: [
    /had (?:untolerated )?taint|^PodToleratesNodeTaints/,
    "have a taint that the Pod doesn't tolerate",
    "A taint it doesn't tolerate",
  ],
  profile: [
    /scheduler-enforced/,
    "don't match the node affinity in the scheduler's profile",
    "The scheduler's profile",
  ],
  labels: [
    /Pod's node affinity|match node selector|^MatchNodeSelector/,
    "don't match the Pod's node selector or node affinity",
    'No available node has the right labels',
  ],
  ports: [/free ports|^PodFitsHostPorts/, "don't have the Pod's host port free", 'Its host port is taken'],
  podCount: [
    /^Too many pods|^Insufficient pods/i,
    'have reached the maximum number of Pods',
    'No room for another Pod',
  ],
  resources: [/^Insufficient /, "don't have enough", 'Not enough'],
  disk: [
    /no available disk|^NoDiskConflict/,
    'have another Pod that uses the same disk',
    'Its disk is in use',
  ],
  claimInUse: [
    /ReadWriteOncePod/,
    "can't mount a ReadWriteOncePod volume that another Pod is using",
    'Its volume is in use',
  ],
  volumeCount: [/max volume count|^MaxVolumeCount/, "can't attach any more volumes", 'Too many volumes'],
  volumePlace: [
    /PersistentVolume's node affinity|volume node affinity|volume zone|^NoVolumeZoneConflict|^VolumeNodeAffinityConflict/,
    "can't reach the Pod's volume",
    'No available node can reach its volume',
  ],
  noVolume: [
    /persistent volumes to bind/,
    "have no volume that fits the Pod's claim",
    'No volume fits its claim',
  ],
  storage: [/enough free storage/, "don't have enough storage for a new volume", 'Not enough storage'],
  spreadLabel: [
    /missing required label/,
    "lack a label that the Pod's spread constraints need",
    'Its topology spread constraints',
  ],
  spread: [/topology spread/, 'would spread the Pods too unevenly', 'Its topology spread constraints'],
  eitherAffinity: [
    /pod affinity\/anti-affinity|^MatchInterPodAffinity/,
    'are ruled out by Pod affinity or anti-affinity',
    'Pod affinity or anti-affinity',
  ],
  affinity: [/match pod affinity/, "aren't near the Pods that this one has to run with", 'Its Pod affinity'],
  antiAffinity: [
    /match pod anti-affinity/,
    'are too close to a Pod that this one has to avoid',
    'Its Pod anti-affinity',
  ],
  avoided: [
    /existing pods anti-affinity/,
    "are ruled out by another Pod's anti-affinity",
    "Another Pod's anti-affinity",
  ],
  features: [/required features/, 'lack a kubelet feature that the Pod needs', 'A missing kubelet feature'],
  devices: [
    /cannot allocate all claims|resourceclaim/i,
    "can't provide the devices that the Pod claims",
    'No free device',
  ],
  claim: [
    /persistentvolume|\bpvc\b|storageclass/i,
    "can't run the Pod until it has its volume",
    'Waiting for a volume',
  ],
  conflict: [
    /affinity terms conflict/,
    "can't match a node affinity that contradicts itself",
    'Its node affinity contradicts itself',
  ],
  other: [/^/, 'are ruled out:', 'No node can run it'],
} as const;

export type Refusal = keyof typeof refusals;

const order = Object.keys(refusals) as Refusal[];

export const refusalOf = (reason = ''): Refusal =>
  order.find((refusal) => refusals[refusal][0].test(reason)) ?? 'other';

/** How far a node got through the Filter plugins. */
export const progressOf = (reasons: readonly string[]): number => order.indexOf(refusalOf(reasons[0]));

const resourcesIn = (reasons: readonly string[]): string =>
  series(insufficientResources(reasons).map(resourceName), 'or');

/** One plugin's reasons, to follow "3 nodes". */
export function reasonText(reasons: readonly string[]): string {
  const refusal = refusalOf(reasons[0]);
  const [, text] = refusals[refusal];
  const taint = /taint \{(.*?): (.*?)\}/.exec(reasons[0] ?? '');
  if (taint)
    return `have the taint ${code(taint[2] ? `${taint[1]}=${taint[2]}` : taint[1])}, which the Pod doesn't tolerate`;
  if (refusal === 'other') return `${text} ${reasons.join(', ')}`;
  if (refusal === 'podCount' && reasons.length > 1)
    return `have too many Pods and not enough ${resourcesIn(reasons)}`;
  return refusal === 'resources' ? `${text} ${resourcesIn(reasons)}` : text;
}

export function reasonSummary(reasons: readonly string[]): string {
  const refusal = refusalOf(reasons[0]);
  return refusal === 'resources' ? `${refusals[refusal][2]} ${resourcesIn(reasons)}` : refusals[refusal][2];
}

/** Taints that Kubernetes puts on a node with a problem. Tolerating them wouldn't solve it. */
export const problemTaints: ReadonlyMap<string, string> = new Map([
  ['node.kubernetes.io/not-ready', "aren't ready"],
  ['node.kubernetes.io/unreachable', 'have stopped responding'],
  ['node.kubernetes.io/memory-pressure', 'are low on memory'],
  ['node.kubernetes.io/disk-pressure', 'are low on disk space'],
  ['node.kubernetes.io/pid-pressure', 'are low on process IDs'],
  ['node.kubernetes.io/network-unavailable', 'have no Pod network'],
  ['node.kubernetes.io/out-of-service', 'are out of service'],
  ['node.cloudprovider.kubernetes.io/uninitialized', 'are waiting for the cloud provider'],
]);

export const CORDON_TAINT = 'node.kubernetes.io/unschedulable';

export const isControlPlaneTaint = ({ key }: { readonly key: string }): boolean =>
  /^node-role\.kubernetes\.io\/(?:control-plane|master)$/.test(key);
