/**
 * The etcd picture's stops (keyframes). The later ones are sorted by time, because the request can fail
 * before a majority of the members have saved the Pod.
 */
import type { ComponentChildren } from 'preact';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import type { Stop } from '../../close-up.ts';
import { formatCaptionTime, Name } from '../../kit/text.tsx';
import { type EtcdMemberFacts, type Facts, votersWithCopy } from './facts.ts';

export interface TimedStop extends Stop {
  /** The stop's time, in microseconds since the API server first called etcd. */
  readonly at: number;
}

/** The shortest wait that counts as hanging, because a person would notice it. */
export const HANG_MICROS = 1_000_000;

/** The stop at which a member saves the Pod, if it ever does. */
export function savingStopOf({ name, isStopped, isCutOff }: EtcdMemberFacts, { leader }: Facts): string {
  return name === leader ? 'Leader' : isStopped || isCutOff ? 'Back' : 'Copy';
}

function formatMajority(facts: Facts): string {
  const { majority, members } = facts;
  const disks = formatCount(members.filter(({ isLearner }) => !isLearner).length, 'disk');
  return `${votersWithCopy(facts).length > majority ? 'at least ' : ''}${majority} of ${disks}`;
}

export function stops(facts: Facts): TimedStop[] {
  const { pod, members, leader, isStuckInRead, storedAt, answer, afterward } = facts;
  const savedAt = (stop: string): number[] =>
    members.flatMap((member) => (savingStopOf(member, facts) === stop ? (member.savedAt ?? []) : []));
  const [written = 0] = savedAt('Leader');
  const copied = Math.min(Math.max(written, ...savedAt('Copy')), storedAt ?? Number.POSITIVE_INFINITY);
  const late = members.find(
    (member) => savingStopOf(member, facts) === 'Back' && member.savedAt !== undefined,
  );
  const isAnswered = answer && !answer.error && answer.at < (late?.backAt ?? 0);
  const isLost = members.some(({ hasLostIt }) => hasLostIt);

  const later: (TimedStop | false | undefined)[] = [
    late && {
      name: 'Back',
      at: late.savedAt ?? 0,
      caption: `After ${formatCaptionTime(late.savedAt ?? 0)}, ${late.name} is back, and gets its copy.${isAnswered ? ' kubectl didn’t wait for that.' : ''}`,
      shows: late.savedAt,
      seconds: 3,
    },
    {
      name: 'Majority',
      // If there's never a majority, this stop is crossed out, but keeps its place before the answer.
      at: storedAt ?? answer?.at ?? late?.savedAt ?? copied,
      isMissed: storedAt === undefined,
      caption: (
        <>
          {pod} is on {formatMajority(facts)}, so <Name tone="good">it’s stored</Name>
          {answer?.error && ' after all, despite the error'}.
        </>
      ),
      shows: storedAt,
    },
    answer && {
      name: 'Answer',
      at: answer.at,
      caption: describeAnswer(facts, answer),
      shows: answer,
      seconds: answer.at < HANG_MICROS ? 1.8 : 3.4,
    },
  ];
  const ending = later.filter((stop) => !!stop).sort((a, b) => a.at - b.at);
  const last = ending.at(-1)?.at ?? copied;
  return [
    { name: 'Start', at: 0, caption: `The API server has to store ${pod}.` },
    {
      name: leader ? 'Leader' : 'Stuck',
      at: Math.min(written, copied),
      caption: leader
        ? `The leader saves ${pod} on its disk.`
        : isStuckInRead
          ? 'A read comes first, and it needs a majority, too.'
          : `There’s no leader to take ${pod}.`,
      shows: [leader, isStuckInRead],
      seconds: 1.2,
    },
    ...(leader && members.length > 1
      ? [
          {
            name: 'Copy',
            at: copied,
            caption: describeReplication(facts),
            shows: savedAt('Copy'),
            seconds: 1.8,
          },
        ]
      : []),
    ...ending,
    ...(afterward
      ? [{ name: 'Later', at: last, caption: describeLaterChanges(facts, afterward), shows: afterward }]
      : []),
    ...(isLost ? [{ name: 'Lost', at: last, caption: `A new leader overwrites ${pod}.` }] : []),
  ];
}

function describeLaterChanges(facts: Facts, { stopped, leader }: NonNullable<Facts['afterward']>): string {
  const start = `${facts.pod} is stored. Then`;
  if (facts.minority) {
    const { running, voters } = facts.minority;
    return `${start} etcd loses its majority, with ${running} of ${formatCount(voters, 'member')} left, and can’t write.`;
  }
  const leads = leader
    ? `${leader} ${leader === facts.leader ? 'stays' : 'becomes'} the leader`
    : 'there’s no new leader yet';
  if (stopped.length === 0) return `${start} ${leader ? leads : 'etcd loses its leader'}.`;
  return `${start} ${stopped.length > 1 ? `${stopped.length} members stop` : `${stopped} stops`}, and ${leads}.`;
}

function describeAnswer(facts: Facts, { at, error }: NonNullable<Facts['answer']>): ComponentChildren {
  const time = formatCaptionTime(at);
  const [down, other] = facts.members.filter(({ isStopped, backAt }) => isStopped && backAt === undefined);
  if (!error && at < HANG_MICROS && down && !other)
    return `${down.name} is down, but ${formatMajority(facts)} are a majority, so etcd answers after ${time}.`;
  if (!error)
    return at < HANG_MICROS
      ? `${facts.pod} is on a majority, ${formatMajority(facts)}, so etcd answers after ${time}.`
      : `The request waited ${time} for a majority, and now it succeeds.`;
  const givesUp = <Name tone="bad">gives up</Name>;
  const disks = votersWithCopy(facts).filter(({ savedAt = 0 }) => savedAt <= at).length;
  if (disks === 0)
    return (
      <>
        The API server waits {time} for a majority, and then {givesUp}.
      </>
    );
  return (
    <>
      {disks === 1 ? 'One disk isn’t' : `${disks} disks aren’t`} a majority, so etcd waits {time} for another,
      and then {givesUp}.
    </>
  );
}

function describeReplication(facts: Facts): ComponentChildren {
  const names = votersWithCopy(facts)
    .filter((member) => savingStopOf(member, facts) === 'Copy')
    .map(({ name }) => name)
    .sort();
  if (names.length === 0) return 'The leader sends copies, but none arrives.';
  const savers = names.length > 2 ? `${names.length} other members` : names.join(' and ');
  return `The leader sends copies, and ${savers} ${names.length > 1 ? 'save them' : 'saves one'}.`;
}
