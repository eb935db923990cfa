/**
 * Picks the keyframes ("shots") of an event's animation from its snapshots. The first change of each kind
 * plays slowly, and repeats play quickly.
 */
import type { Fleet, FleetPod } from '../../../explain/questions/fleet.ts';
import type { PlayedEvent } from './events.ts';
import type { RehearsalFault } from './fault.ts';
import { hasNoListener, hasOutage, losesRequests, microsWhile } from './measures.ts';
import type { EventName, Shot } from './report.ts';

const SLOW_SECONDS = 1.7;
const QUICK_SECONDS = 0.4;
const QUICK_SHOTS_MAX = 10;

const openings: Readonly<Record<EventName, string>> = {
  start: 'You apply the manifest.',
  rollout: 'You roll out a new version.',
  drain: 'An upgrade drains one node after the other.',
  'node-loss': 'All is well, until a node loses power.',
};

type Change = readonly [name: string, caption: string];

function describeFleetChange(before: Fleet, after: Fleet): Change | undefined {
  for (const [index, { name, isDown, isReady, isCordoned }] of after.nodes.entries()) {
    const was = before.nodes[index];
    if (isDown && !was?.isDown) return ['Power off', `${name} dies. The control plane doesn't know yet.`];
    if (!isReady && was?.isReady)
      return ['NotReady', `${name} has sent no heartbeat, so it's marked NotReady.`];
    if (isCordoned && !was?.isCordoned) return ['Drain', `The drain closes ${name} to new Pods.`];
  }
  if (after.rejection && !before.rejection) return ['Rejected', 'The API server rejects the next Pod.'];
  for (const pod of after.pods) {
    const change = describePodChange(
      before.pods.find(({ uid }) => uid === pod.uid),
      pod,
    );
    if (change) return change;
  }
  return after.pods.length < before.pods.length ? ['Gone', 'The old Pod is gone.'] : undefined;
}

function describePodChange(
  was: FleetPod | undefined,
  { state, node, isHeld, requests, trouble }: FleetPod,
): Change | undefined {
  if (requests === 'failed' && was?.requests !== 'failed')
    return ['Failing', "A Pod isn't listening, but the Service sends it requests. They fail."];
  if (was?.requests === 'failed' && !requests)
    return ['Rule off', 'The Service catches up, and stops using that Pod.'];
  if (isHeld && !was?.isHeld) return ['Refused', `The budget refuses to let a Pod on ${node} go.`];
  if (trouble && trouble !== was?.trouble) return ['Trouble', `A Pod on ${node} can't start: ${trouble}.`];
  if (node && !was?.node) return ['Placed', `A new Pod starts on ${node}.`];
  if (state === was?.state) return undefined;
  if (state === 'unschedulable') return ['No node', 'The scheduler finds no node for a new Pod.'];
  if (state === 'stopping') return ['Stopping', `A Pod on ${node} is told to stop.`];
  return state === 'ready' ? ['Ready', `A new Pod on ${node} is ready.`] : undefined;
}

/**
 * Returns the state at the start of an outage, for the last shot to show. By then, the Pods are usually back.
 */
function evidenceOf(
  { event, ending, snapshots }: PlayedEvent,
  idleBudget: string | undefined,
): Pick<Shot, 'evidence'> {
  if (ending !== 'outage') return {};
  const snapshot =
    snapshots.find(({ fleet }) => hasOutage(fleet)) ?? snapshots.find(({ fleet }) => hasNoListener(fleet));
  if (!snapshot) return {};
  if (!hasOutage(snapshot.fleet))
    return { evidence: { fleet: snapshot.fleet, words: 'Ready, but not listening yet' } };
  const { nodes, pods } = snapshot.fleet;
  const dead = nodes.find(({ isDown }) => isDown)?.name;
  const isSingle = pods.filter(({ state }) => state === 'stopping' || state === 'ready').length === 1;
  const words = dead
    ? `${isSingle ? 'The only Pod was' : 'All Pods were'} on ${dead}`
    : event === 'drain'
      ? 'The last ready Pod was evicted'
      : `The old ${isSingle ? 'Pod' : 'Pods'} stopped first`;
  return { evidence: { fleet: snapshot.fleet, words, idleBudget } };
}

export function buildShots(played: PlayedEvent, sentence: string, fault: RehearsalFault | undefined): Shot[] {
  const { event, snapshots } = played;
  const changes = snapshots.flatMap(({ fleet }, index) => {
    const before = snapshots[index - 1];
    const change = before && describeFleetChange(before.fleet, fleet);
    return change ? [{ index, name: change[0], caption: change[1] }] : [];
  });
  const firsts = changes.filter((change) => changes.find(({ name }) => name === change.name) === change);
  const others = changes.filter((change) => !firsts.includes(change));
  const stride = Math.ceil(others.length / QUICK_SHOTS_MAX);
  const selected = changes.filter(
    (change) => firsts.includes(change) || others.indexOf(change) % stride === 0,
  );
  const hasRequests = event !== 'start' && snapshots[0]?.fleet.pods.some(({ requests }) => requests);
  return [
    { index: 0, name: 'Before', caption: openings[event], seconds: 0 },
    ...selected.map((change) => ({
      ...change,
      seconds: firsts.includes(change) ? SLOW_SECONDS : QUICK_SECONDS,
    })),
    {
      index: snapshots.length - 1,
      name: 'The end',
      caption: sentence,
      seconds: 1,
      ...evidenceOf(played, fault?.idleBudget),
      deadEnd: played.ending === 'unreachable' ? fault?.title.replace(/`|\.$/g, '') : undefined,
    },
  ].flatMap(({ index, ...shot }) => {
    const [snapshot, past] = [snapshots[index], snapshots.slice(0, index + 1)];
    const failedMicros = hasRequests ? microsWhile(past, losesRequests) : undefined;
    const outageMicros = event === 'start' ? 0 : microsWhile(past, hasOutage);
    return snapshot ? [{ ...shot, ...snapshot, failedMicros, outageMicros }] : [];
  });
}
