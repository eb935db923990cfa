/** Step 28's stops: one for each snapshot. */
import type { ComponentChildren } from 'preact';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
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

function describeSnapshot(
  { tolerationSeconds, taintedAt, evictedAt, snapshots }: Facts,
  snapshot: OutageSnapshot,
): ComponentChildren {
  const { name, pods, running, failure } = snapshot.nodes[0];
  const known = snapshots[0].nodes.flatMap((node) => node.pods).map(({ number }) => number);
  const isLast = snapshot === snapshots.at(-1);
  if (snapshot.isApiServerOff)
    return name === 'control-plane' && failure === 'power'
      ? 'The API server stops with its machine. Pods on other nodes keep running.'
      : `The API server is off, so its record of ${name} can’t change.`;
  switch (snapshot.name) {
    case 'Before':
      return 'Each kubelet sends a heartbeat every 10\u00a0seconds.';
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
        : `Its Pod tolerates the taint for ${tolerationSeconds}\u00a0seconds (${formatMinutesAndSeconds(1000 * tolerationSeconds)}).`;
    case 'Evict':
      return 'Time’s up, so a controller deletes the Pod.';
    case 'Replace':
      if (snapshot.pending.length > 0) return describePending(snapshot.pending.length, evictedAt ?? 0);
      if (snapshot.nodes.every((node) => node.pods.every(({ number }) => known.includes(number))))
        return 'No new Pod takes the old one’s place.';
      if (!failure) return `A replacement starts after ${formatMinutesAndSeconds(evictedAt ?? 0)}.`;
      return running.length > 0
        ? `The Pod runs, but its kubelet can’t report. It’s replaced after ${formatMinutesAndSeconds(evictedAt ?? 0)}.`
        : `${name}’s dead kubelet can’t update the Pod. It’s only replaced after ${formatMinutesAndSeconds(evictedAt ?? 0)}.`;
    case 'Return':
      if (evictedAt !== undefined)
        return `${name} is back after the eviction. Only now can its kubelet remove the old Pod.`;
      return taintedAt === undefined
        ? `${name} is back before the control plane notices.`
        : `${name} is back before the toleration ends, and keeps its Pod.`;
  }
}
