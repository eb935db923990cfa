/** Step 28's stops: one for each phase of a node's outage, such as the taint and the eviction. */
import type { ComponentChildren } from 'preact';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import type { DeletionCause } from './deletion-cause.ts';
import { type Facts, formatMinutesAndSeconds, type OutageSnapshot } from './facts.ts';

export const stops = (facts: Facts): Stop[] =>
  facts.snapshots.map((snapshot) => ({
    name: snapshot.name,
    caption: describeSnapshot(facts, snapshot),
    shows: snapshot,
    seconds: snapshot.name === 'Replace' ? 1.6 : 2,
  }));

const describePending = (count: number, at: number): string =>
  count === 1
    ? `A replacement is created after ${formatMinutesAndSeconds(at)}, but it stays Pending.`
    : `${count} replacements are created after ${formatMinutesAndSeconds(at)}, but they stay Pending.`;

/** Names what deleted the Pod, as the subject of a sentence. */
function formatCause(cause: DeletionCause): string {
  if (cause.kind === 'taint') return `The ${cause.taint.replace('node.kubernetes.io/', '')} taint`;
  if (cause.kind === 'deleted node') return 'Deleting the Node';
  return cause.kind === 'reader' ? 'Your command' : 'A controller';
}

function describeEnd(
  { forcedRemoval, taintedAt }: Facts,
  { nodes: [node], running, pending }: OutageSnapshot,
): string {
  if (forcedRemoval) {
    const caveat = node.running.includes(1) ? 'but it still runs' : 'without its kubelet';
    return `${formatCause(forcedRemoval.cause)} removes the old Pod after ${formatMinutesAndSeconds(forcedRemoval.at)}, ${caveat}.`;
  }
  if (node.isDeleted) return `The run ends after the Node ${node.name} is deleted.`;
  if (!node.isReady && !node.isTainted && taintedAt === undefined)
    return `${node.name} is NotReady when the run ends, but it has no taint that evicts Pods.`;
  const stuck = pending.length > 0 ? `, and ${pending.length} Pending` : '';
  return `The run ends with ${formatCount(running, 'Pod')} really running${stuck}. ${node.name} is ${node.isReady ? 'Ready' : 'NotReady'}.`;
}

function describeSnapshot(facts: Facts, snapshot: OutageSnapshot): ComponentChildren {
  const { tolerationSeconds, taintedAt, evictedAt, evictionCause, forcedRemoval, snapshots } = facts;
  const earlyCause = evictionCause && evictionCause.kind !== 'timeout' && formatCause(evictionCause);
  const { name, pods, running, failure } = snapshot.nodes[0];
  const newPods = snapshot.nodes.flatMap((node, index) =>
    node.pods.filter(({ number }) => !snapshots[0].nodes[index]?.pods.some((old) => old.number === number)),
  );
  const isLast = snapshot === snapshots.at(-1);
  if (snapshot.isApiServerOff)
    return name === 'control-plane' && failure === 'power'
      ? 'The API server stops with its machine. Pods on other nodes keep running.'
      : `The API server is off, so its record of ${name} can’t change.`;
  if (isLast && snapshot.isControllerManagerOff && failure && evictedAt === undefined)
    return `The controller manager is off, so nothing ${taintedAt === undefined ? `marks ${name} NotReady` : `evicts the Pods on ${name}`}.`;
  switch (snapshot.name) {
    case 'Before':
      return isLast
        ? 'No node fails in this run, so the heartbeats go on.'
        : 'Before the failure, each kubelet keeps in touch.';
    case 'Failure':
      return isLast
        ? `The run ends before the control plane misses ${name}, so its last report stays.`
        : `${name} goes silent, so its last report stays.`;
    case 'Taint':
      return (
        <>
          A controller marks {name} <Name tone="bad">NotReady</Name>, and taints it.
        </>
      );
    case 'Wait':
      if (pods.length === 0) return `The API server lists no Pods on ${name}.`;
      if (isLast && tolerationSeconds !== undefined)
        return `${name} is NotReady, but the run ends within its Pod’s toleration of ${formatMinutesAndSeconds(1000 * tolerationSeconds)}.`;
      return tolerationSeconds === undefined
        ? 'Its Pod tolerates the taint forever.'
        : `Its Pod tolerates the taint for ${tolerationSeconds}\u00a0seconds (${formatMinutesAndSeconds(1000 * tolerationSeconds)}). So far, ${formatMinutesAndSeconds(snapshot.at - (taintedAt ?? 0))} have passed.`;
    case 'Evict':
      return earlyCause
        ? `${earlyCause} evicts the Pod before its time is up.`
        : 'Time’s up, so a controller deletes the Pod.';
    case 'Replace':
      if (snapshot.pending.length > 0) return describePending(snapshot.pending.length, evictedAt ?? 0);
      if (!newPods[0]) return 'No new Pod takes the old one’s place.';
      if (isLast && newPods.every(({ status }) => status !== 'Running'))
        return `A replacement is created after ${formatMinutesAndSeconds(evictedAt ?? 0)}, but its status is ${newPods[0].status}.`;
      if (earlyCause)
        return `${earlyCause} gets the Pod replaced after ${formatMinutesAndSeconds(evictedAt ?? 0)}.`;
      if (!failure) return `A replacement starts after ${formatMinutesAndSeconds(evictedAt ?? 0)}.`;
      return running.length > 0
        ? `The Pod on ${name} is replaced, but hasn’t stopped, so ${formatCount(snapshot.running, 'Pod')} really ${snapshot.running === 1 ? 'runs' : 'run'}.`
        : `The Pod is replaced after ${formatMinutesAndSeconds(evictedAt ?? 0)}, but its dead kubelet can’t confirm the deletion.`;
    case 'Return':
      if (isLast && !snapshot.nodes[0].isReady && !snapshot.nodes[0].isDeleted)
        return `${name} is repaired, but the run ends before it’s Ready again.`;
      if (forcedRemoval) return `${name} is back, but its old Pod has already been removed.`;
      if (evictedAt !== undefined)
        return `${name} is back after the eviction. Only now can its kubelet remove the old Pod.`;
      return taintedAt === undefined
        ? `${name} is back before the control plane notices.`
        : `${name} is back before the toleration ends, and keeps its Pod.`;
    case 'End':
      return describeEnd(facts, snapshot);
  }
}
