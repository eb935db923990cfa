/** The short notes in `FleetPicture` that explain a node's state, or why a Pod is blocked. */
import type { Fleet, FleetNode, FleetRefusal } from '../../../explain/questions/fleet.ts';
import type { Cause } from '../../../explain/why/causes/cause.ts';
import { FULL_QUOTA, refusalOf } from '../../../explain/why/messages/refusals.ts';
import type { Tone } from '../shapes/tone.ts';

/**
 * Labels for why one node can't take a Pod. A `Cause`'s own title won't do, as it describes the whole
 * cluster.
 */
const labels: Partial<Record<Cause['kind'], string>> = {
  ports: 'Host port is taken',
  spread: 'Would be uneven',
  spreadLabel: 'Wrong labels',
  labels: 'Wrong labels',
  taint: 'Has a taint',
  cordoned: 'Cordoned',
  volumePlace: 'The disk is elsewhere',
  noVolume: 'No disk fits',
  disk: 'The disk is in use',
  claimInUse: 'The disk is in use',
  affinity: 'Affinity: lacks a partner',
  antiAffinity: 'Anti-affinity forbids another',
  avoided: 'Anti-affinity forbids another',
};

const describeRefusal = ({ reason }: FleetRefusal): string => labels[refusalOf(reason)] ?? reason;

const errorLabels: Readonly<Record<string, string>> = {
  FailedAttachVolume: 'Its disk is on another node',
  FailedMount: 'Can’t mount a volume',
};

/** Returns the color and text of the note above a node, if it needs one. */
export function nodeReason(
  node: FleetNode,
  fleet: Fleet,
  wasDrained: boolean,
): readonly [Tone, string] | undefined {
  const { pods } = fleet;
  const nodePods = pods.filter((pod) => pod.node === node.name);
  const error = nodePods.find((pod) => pod.trouble)?.trouble;
  const refusal = pods.find(({ refusals }) => refusals)?.refusals?.[node.name];
  if (node.isDown || node.lacksKubelet) {
    const isEvicted = nodePods.some(({ state }) => state === 'stopping');
    const effect = node.isReady ? 'not noticed yet' : isEvicted ? 'Pods stay Terminating' : 'NotReady';
    return ['bad', `${node.isDown ? 'Dead' : 'No kubelet'}: ${effect}`];
  }
  if (!node.isReady) return ['bad', 'NotReady'];
  if (error) return ['bad', errorLabels[error] ?? error];
  if (nodePods.some(({ isHeld }) => isHeld)) return ['bad', 'Can’t be drained'];
  if (node.isCordoned)
    return ['kubectl', nodePods.length > 0 ? 'Cordoned for a drain' : 'Drained and cordoned'];
  if (refusal) return ['bad', describeRefusal(refusal)];
  const empty = describeEmptyNode(node, fleet);
  if (empty) return ['quiet', empty];
  return wasDrained ? ['good', 'Drained, then reopened'] : undefined;
}

const emptyLabels = {
  outscored: 'Empty: others scored higher',
  tied: 'Empty: it tied, and lost the draw',
  fitted: 'Empty: it fits, but wasn’t picked',
  picked: 'Empty: its Pods are gone',
  changed: 'Empty: running Pods stay put',
  unseen: 'Empty: no Pod asked for it',
} as const;

/**
 * Explains why a node is empty while others have Pods. It needs `lastTime`, the node's latest scheduling
 * result, which is only set if the picture shows the whole cluster.
 */
function describeEmptyNode({ name, lastTime }: FleetNode, { pods }: Fleet): string | undefined {
  if (!lastTime || !pods.some(({ node }) => node) || pods.some(({ node }) => node === name)) return undefined;
  // The scheduler has picked this node for a Pod that hasn't arrived yet.
  if (lastTime === 'picked' && pods.some(({ state }) => state === 'pending')) return undefined;
  return typeof lastTime === 'string' ? emptyLabels[lastTime] : `Was ruled out. ${describeRefusal(lastTime)}`;
}

export const describeRejection = (rejection: string): string =>
  FULL_QUOTA.test(rejection) ? 'Next Pod rejected: the quota is full' : 'The API server rejects the next Pod';
