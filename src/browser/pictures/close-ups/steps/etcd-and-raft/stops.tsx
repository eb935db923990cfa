/** Step 10's stops. An error can come before the majority or instead of it, so they're sorted by time. */
import type { ComponentChildren } from 'preact';
import { counted } from '../../../../base/words/count-words.ts';
import type { Stop } from '../../close-up.ts';
import { Name, unbrokenTime } from '../../kit/text.tsx';
import { copiesOf, type Facts, type Member } from './facts.ts';

export interface TimedStop extends Stop {
  /** In microseconds since the API server turned to etcd. */
  readonly at: number;
}

/** The stop at which a member saves the Pod, if it ever does. */
export function stopOf({ name, isStopped, isCutOff }: Member, { leader }: Facts): string {
  return name === leader ? 'Leader' : isStopped || isCutOff ? 'Back' : 'Copy';
}

export function stops(facts: Facts): TimedStop[] {
  const { pod, members, majority, leader, isStuckInRead, storedAt, answer } = facts;
  const savedAt = (stop: string): number[] =>
    members.flatMap((member) => (stopOf(member, facts) === stop ? (member.savedAt ?? []) : []));
  const [written = 0] = savedAt('Leader');
  const copied = Math.min(Math.max(written, ...savedAt('Copy')), storedAt ?? Number.POSITIVE_INFINITY);
  const late = members.find((member) => stopOf(member, facts) === 'Back' && member.savedAt !== undefined);
  const share = `${majority} of ${counted(members.filter(({ isLearner }) => !isLearner).length, 'disk')}`;
  const isLost = members.some(({ hasLostIt }) => hasLostIt);

  const later: (TimedStop | false | undefined)[] = [
    late && {
      name: 'Back',
      at: late.savedAt ?? 0,
      caption: `${late.name} is back, and gets its copy.`,
      shows: late.savedAt,
      seconds: 2,
    },
    storedAt !== undefined && {
      name: 'Majority',
      at: storedAt,
      caption: (
        <>
          {pod} is on {share}, so <Name tone="good">it’s stored</Name>
          {answer?.error && ' after all'}.
        </>
      ),
      shows: storedAt,
    },
    answer && {
      name: 'Answer',
      at: answer.at,
      caption: answer.error ? (
        <>
          <Name tone="bad">The request fails</Name> after {unbrokenTime(answer.at)}, without a majority.
        </>
      ) : (
        `The API server gets its answer after ${unbrokenTime(answer.at)}.`
      ),
      shows: answer,
      seconds: 1.8,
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
      ? [{ name: 'Copy', at: copied, caption: copyCaption(facts), shows: savedAt('Copy'), seconds: 1.8 }]
      : []),
    ...ending,
    ...(isLost ? [{ name: 'Lost', at: last, caption: `A new leader overwrites ${pod}.` }] : []),
    ...(storedAt === undefined ? [{ name: 'Majority', at: last, caption: '', isMissed: true }] : []),
  ];
}

function copyCaption(facts: Facts): ComponentChildren {
  const [first, ...others] = copiesOf(facts).filter((member) => stopOf(member, facts) === 'Copy');
  if (!first) return 'The leader sends copies, but none arrives.';
  return `The leader sends copies, and ${others.length > 0 ? `${others.length + 1} members save them` : `${first.name} saves one`}.`;
}
