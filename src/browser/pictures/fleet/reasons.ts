/** A few words for each "no" in a fleet's picture. */
import type { Fleet, FleetNode, Refusal } from '../../../explain/questions/fleet.ts';
import type { Cause } from '../../../explain/why/causes/cause.ts';
import { FULL_QUOTA, refusalOf } from '../../../explain/why/messages/refusals.ts';
import type { Tone } from '../shapes/tone.ts';

/** A cause's title is about the whole cluster. These say the same about one node. */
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

const wordsOf = ({ reason }: Refusal): string => labels[refusalOf(reason)] ?? reason;

const troubleWords: Readonly<Record<string, string>> = {
  FailedAttachVolume: 'Its disk is on another node',
  FailedMount: 'Can’t mount a volume',
};

/** What to write above a node. */
export function nodeReason(
  node: FleetNode,
  fleet: Fleet,
  wasDrained: boolean,
): readonly [Tone, string] | undefined {
  const { pods } = fleet;
  const own = pods.filter((pod) => pod.node === node.name);
  const trouble = own.find((pod) => pod.trouble)?.trouble;
  const refusal = pods.find(({ refusals }) => refusals)?.refusals?.[node.name];
  if (node.isDown || node.lacksKubelet) {
    const isEvicted = own.some(({ state }) => state === 'stopping');
    const effect = node.isReady ? 'not noticed yet' : isEvicted ? 'Pods stay Terminating' : 'NotReady';
    return ['bad', `${node.isDown ? 'Dead' : 'No kubelet'}: ${effect}`];
  }
  if (!node.isReady) return ['bad', 'NotReady'];
  if (trouble) return ['bad', troubleWords[trouble] ?? trouble];
  if (own.some(({ isHeld }) => isHeld)) return ['bad', 'Can’t be drained'];
  if (node.isCordoned) return ['kubectl', own.length > 0 ? 'Cordoned for a drain' : 'Drained and cordoned'];
  if (refusal) return ['bad', wordsOf(refusal)];
  const empty = emptyReason(node, fleet);
  if (empty) return ['quiet', empty];
  return wasDrained ? ['good', 'Drained, then reopened'] : undefined;
}

const emptyWords = {
  outscored: 'Empty: others scored higher',
  tied: 'Empty: it tied, and lost the draw',
  fitted: 'Empty: it fits, but wasn’t picked',
  picked: 'Empty: its Pods are gone',
  changed: 'Empty: running Pods stay put',
  unseen: 'Empty: no Pod asked for it',
} as const;

/** Why a node has no Pod, while others do. Only a fleet of the whole cluster knows. */
function emptyReason({ name, lastTime }: FleetNode, { pods }: Fleet): string | undefined {
  if (!lastTime || !pods.some(({ node }) => node) || pods.some(({ node }) => node === name)) return undefined;
  // The Pod that it was picked for is still on its way.
  if (lastTime === 'picked' && pods.some(({ state }) => state === 'pending')) return undefined;
  return typeof lastTime === 'string' ? emptyWords[lastTime] : `Was ruled out. ${wordsOf(lastTime)}`;
}

export const rejectionWords = (rejection: string): string =>
  FULL_QUOTA.test(rejection) ? 'Next Pod rejected: the quota is full' : 'The API server rejects the next Pod';
