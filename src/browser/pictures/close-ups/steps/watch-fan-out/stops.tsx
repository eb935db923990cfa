/** Step 12's stops: one for each kind of change to the Pod, and one for a watch that reconnects. */
import type { ComponentChildren } from 'preact';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { type Facts, type PodWrite, readerWatchOf } from './facts.ts';

const scheduler = <Name tone="scheduler">scheduler</Name>;
const yours = <Name tone="reader">Your watch</Name>;

/** Returns the name of each write's stop. Writes that change neither the node nor the phase share a stop. */
export function stopNames(writes: readonly PodWrite[]): string[] {
  const names: string[] = [];
  for (const [index, { node, phase }] of writes.entries()) {
    const before = writes[index - 1];
    const name = !before
      ? 'Stored'
      : node !== before.node
        ? 'Bound'
        : phase !== before.phase
          ? phase
          : 'Status';
    names.push(names.includes(name) ? (names.at(-1) ?? name) : name);
  }
  return names;
}

export function stops(facts: Facts): Stop[] {
  const names = stopNames(facts.writes);
  const reader = readerWatchOf(facts);
  const missed = reader?.endsOpen ? reader.deliveries.filter(({ wasAway }) => wasAway) : [];
  const late = missed.flatMap(({ type }) => type ?? []);
  const seen = facts.writes[(reader?.deliveries.findIndex(({ wasAway }) => wasAway) ?? 0) - 1];
  const hasLateMessages = facts.watchers.some(({ deliveries }) =>
    deliveries.some(({ type, wasAway }) => type && wasAway),
  );
  const back: Stop = {
    name: 'Later',
    caption:
      late.length > 1 && late.length === missed.length ? (
        <>
          {yours} is back, and gets the {late.length} changes to {facts.pod}
          {seen && ` since version ${seen.resourceVersion}`}.
        </>
      ) : late.length > 0 ? (
        <>
          {yours} is back, and gets {[...new Set(late)].join(' and ')}.
        </>
      ) : missed.length > 0 ? (
        <>{yours} is back, but gets nothing.</>
      ) : (
        'A watcher is back, and catches up.'
      ),
    shows: late,
    seconds: 2,
  };
  return [
    { name: 'Open', caption: 'The watches are open. The scheduler’s is for every Pod that hasn’t ended.' },
    ...[...new Set(names)].map((name): Stop => {
      const rows = [...names.keys()].filter((row) => names[row] === name);
      return {
        name,
        caption: captionOf(facts, name, rows),
        shows: facts.watchers.map(({ deliveries }) =>
          rows.map((row) => deliveries[row]?.wasAway || deliveries[row]?.type),
        ),
        seconds: 1.2 + 0.6 * rows.length,
      };
    }),
    ...(missed.length > 0 || hasLateMessages ? [back] : []),
  ];
}

function captionOf(facts: Facts, stop: string, rows: readonly number[]): ComponentChildren {
  const { pod, writes, watchers } = facts;
  const readerDeliveries = readerWatchOf(facts)?.deliveries.filter((_, row) => rows.includes(row)) ?? [];
  const { node, phase } = writes[rows[0] ?? 0] as PodWrite;
  if (readerDeliveries.some(({ wasAway }) => wasAway))
    return (
      <>
        {yours} is closed while {pod}{' '}
        {stop === 'Gone' ? 'is removed' : stop === phase ? `becomes ${phase}` : 'changes'}.
      </>
    );
  const getsDeleted = readerDeliveries.some(({ type }) => type === 'DELETED');
  if (stop === 'Gone')
    return getsDeleted ? (
      <>
        {pod} is gone. {yours} gets DELETED.
      </>
    ) : (
      `${pod} is gone. Only watches that still matched it get DELETED.`
    );
  if (getsDeleted)
    return (
      <>
        {pod} still exists, but leaves <Name tone="reader">your filter</Name>. DELETED brings its last
        matching state.
      </>
    );
  if (stop === 'Terminating')
    return `${pod} is being deleted. While it’s stored, matching watches get MODIFIED.`;
  const isSchedulerNotified = watchers.some(
    ({ role, deliveries }) =>
      role === 'scheduler' && rows.some((row) => deliveries[row]?.type && !deliveries[row].wasAway),
  );
  if (stop === 'Stored' && !node)
    return isSchedulerNotified ? (
      <>
        {pod} is ADDED for the {scheduler}. It has no node, so no kubelet gets it.
      </>
    ) : (
      `${pod} has no node, so no kubelet gets it.`
    );
  const isAdded = watchers.some(
    ({ role, deliveries }) =>
      role === 'kubelet' && rows.some((row) => deliveries[row]?.type === 'ADDED' && !deliveries[row].wasAway),
  );
  if (isAdded)
    return (
      <>
        With a node, {pod} is ADDED for one <Name tone="kubelet">kubelet</Name>.
      </>
    );
  const all = readerWatchOf(facts)?.deliveries ?? [];
  const receivedCount = all.filter(({ type }) => type).length;
  if (rows.includes(writes.length - 1) && receivedCount < all.length && all.every(({ wasAway }) => !wasAway))
    return (
      <>
        {yours} gets {receivedCount || 'none'} of {pod}’s {all.length} changes, because of its filter.
      </>
    );
  if (stop === phase && isSchedulerNotified)
    return (
      <>
        {pod} is {phase}. After a break, the {scheduler} could resume from version{' '}
        {writes[rows.at(-1) ?? 0]?.resourceVersion}.
      </>
    );
  return stop === phase
    ? `${pod} is ${phase}. Only matching watches get that.`
    : 'Each further change arrives as MODIFIED.';
}
