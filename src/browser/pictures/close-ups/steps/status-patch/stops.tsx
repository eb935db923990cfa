/**
 * Step 23's stops: a Pod's status travels from its node to etcd and on to kubectl, and test requests show
 * whether it's accurate.
 */
import type { ComponentChildren } from 'preact';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import type { Attempt } from '../pod-status/attempts.ts';
import { type Beat, beatsOfKind, groupBeatsIntoStops, type StopWithBeats } from '../pod-status/beats.ts';
import { type AuthorTurn, groupVersionsByAuthor } from './authors.ts';
import {
  answeredWhileNotReady,
  type Facts,
  failedWhileReady,
  type PodStatusVersion,
  type Visit,
} from './facts.ts';

export type StatusBeat = Beat &
  (
    | ({ readonly kind: 'version' } & PodStatusVersion)
    | ({ readonly kind: 'answer' | 'probe' } & Attempt)
    | ({ readonly kind: 'visit' } & Visit)
    | { readonly kind: 'start' | 'read' | 'end' }
  );

function buildBeats({ versions, startedAt, readyAt, answers, probes, visits, end }: Facts): StatusBeat[] {
  const all: StatusBeat[] = [
    ...versions.map((version): StatusBeat => {
      const seconds = version.changed.includes('Ready') && version.conditions['Ready'] ? 1.8 : 1;
      return { kind: 'version', ...version, seconds };
    }),
    ...(startedAt === undefined ? [] : [{ kind: 'start', at: startedAt, seconds: 1 } as const]),
    ...(readyAt === undefined ? [] : [{ kind: 'read', at: readyAt, seconds: 1.6 } as const]),
    ...answers.slice(1).map((answer): StatusBeat => ({ kind: 'answer', ...answer, seconds: 0.2 })),
    ...probes.map((probe): StatusBeat => ({ kind: 'probe', ...probe, seconds: 0.7 })),
    ...visits.map(
      (visit, index): StatusBeat => ({ kind: 'visit', ...visit, seconds: index === 0 ? 1.2 : 0.45 }),
    ),
    { kind: 'end', at: end, seconds: 0.01 },
  ];
  return all.sort((a, b) => a.at - b.at);
}

const ready = <Name tone="good">Ready</Name>;

/**
 * Returns `reportStops` and, if the Pod started normally, a stop for each of its writers: the user, the
 * scheduler and the kubelet.
 */
export const stops = (facts: Facts): Stop[] => [
  ...reportStops(facts),
  ...groupVersionsByAuthor(facts).map((turn) => ({
    name: turn.stop,
    caption: turnCaption(turn),
    shows: turn.versions,
    seconds: 1.2 + turn.versions.length,
  })),
];

function turnCaption({ author, versions }: AuthorTurn): ComponentChildren {
  if (author === 'you')
    return (
      <>
        <Name tone="kubectl">You</Name> sent the first version. The API server filled it in, and stored it.
      </>
    );
  if (author === 'scheduler')
    return (
      <>
        The <Name tone="scheduler">scheduler</Name> saw a Pod without a node, and sent the API server a
        binding.
      </>
    );
  return (
    <>
      The <Name tone="kubelet">kubelet</Name> sent the rest. With the last one, the Pod is{' '}
      <code>{versions.at(-1)?.news}</code>.
    </>
  );
}

export function reportStops(facts: Facts): StopWithBeats<StatusBeat>[] {
  const { pod, hasProbe, startedAt = Number.POSITIVE_INFINITY } = facts;
  const beats = buildBeats(facts);
  const versions = beatsOfKind(beats, 'version');
  const early = versions.filter(({ at, tone }) => tone === 'kubelet' && at < startedAt);
  const turnsReady = versions.find(({ conditions }) => conditions['Ready']);
  const passed = beatsOfKind(beats, 'probe').find(({ works }) => works);
  const failed = beatsOfKind(beats, 'probe').findLast(
    ({ works, at }) => !works && at < (passed?.at ?? facts.end),
  );
  const [start] = beatsOfKind(beats, 'start');
  const kubelet = <Name tone="kubelet">kubelet</Name>;
  return groupBeatsIntoStops(beats, [
    {
      name: 'Stored',
      last: start ? undefined : versions.findLast(({ at }) => at < (early[0]?.at ?? startedAt)),
      caption: 'The Pod’s status is almost empty.',
    },
    {
      name: 'Patches',
      last: start ? undefined : early.at(-1),
      caption: <>The {kubelet} sends patches: only what has changed.</>,
    },
    {
      name: 'Start',
      last: start,
      caption: `${pod} has started, but the stored status doesn’t say so yet.`,
    },
    {
      name: 'Fail',
      last: failed,
      caption: 'The probe fails, so the Pod isn’t Ready, and a Service would skip it.',
    },
    { name: 'Pass', last: passed, caption: 'The kubelet’s probe gets an answer.' },
    {
      name: 'Ready',
      last: turnsReady,
      caption: hasProbe ? (
        <>Only now is the Pod {ready}.</>
      ) : (
        <>
          The {kubelet} sends a patch, and the stored Pod is {ready}.
        </>
      ),
    },
    {
      name: 'kubectl',
      last: beatsOfKind(beats, 'read')[0],
      caption: 'kubectl gets the stored Pod from the API server, and prints READY and STATUS.',
    },
    {
      name: 'No answer',
      last: beatsOfKind(beats, 'visit').findLast(({ works, wasReady }) => wasReady && !works),
      caption: (
        <>
          The Pod is {ready}, but <Name tone="bad">{pod} doesn’t answer</Name>.
        </>
      ),
    },
    { name: 'Requests', last: beats.at(-1), caption: describeOutcome(facts) },
  ]);
}

function describeOutcome(facts: Facts): ComponentChildren {
  const { pod, versions, visits, readyAt, hasProbe, isDeleted } = facts;
  const [lost, unused] = [failedWhileReady(facts).length, answeredWhileNotReady(facts).length];
  if (isDeleted) return `${pod} has been deleted, so kubectl has no status to show.`;
  if (readyAt === undefined) return 'The Pod doesn’t turn Ready, so a Service would send it no requests.';
  if (lost > 0)
    return (
      <>
        {hasProbe ? <>The Pod was {ready}, but</> : <>Without a probe, {ready} only means running.</>}{' '}
        <Name tone="bad">{formatCount(lost, 'request')} failed</Name>.
      </>
    );
  if (unused > 0)
    return (
      <>
        {ready} comes late: {pod} had already answered {formatCount(unused, 'request')}.
      </>
    );
  if (!versions.at(-1)?.conditions['Ready'])
    return 'The Pod isn’t Ready anymore, so a Service would send it no requests.';
  if (facts.restarts > 0)
    return `${pod} is Ready for now, but its status counts ${formatCount(facts.restarts, 'restart')}.`;
  if (hasProbe)
    return (
      <>
        With a probe, {ready} means that {pod} has answered.
      </>
    );
  return (
    <>
      The kubelet wrote the status, and kubectl read it. {pod} is {ready}
      {visits.length > 0 && ', and it answers'}.
    </>
  );
}
