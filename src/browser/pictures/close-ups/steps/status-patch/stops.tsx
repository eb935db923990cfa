/** Step 23's stops: the patches up to Ready, and the requests before and after it. */
import type { ComponentChildren } from 'preact';
import { counted } from '../../../../base/words/count-words.ts';
import { Name } from '../../kit/text.tsx';
import type { Attempt } from '../pod-status/attempts.ts';
import { type Beat, only, type StopWithBeats, scenesOf } from '../pod-status/beats.ts';
import { type Facts, lostOf, unusedOf, type Version, type Visit } from './facts.ts';

export type Happening = Beat &
  (
    | ({ readonly kind: 'version' } & Version)
    | ({ readonly kind: 'answer' | 'probe' } & Attempt)
    | ({ readonly kind: 'visit' } & Visit)
    | { readonly kind: 'start' | 'end' }
  );

function happenings({ versions, startedAt, answers, probes, visits, end }: Facts): Happening[] {
  const all: Happening[] = [
    ...versions.map((version): Happening => {
      const seconds = version.changed.includes('Ready') && version.conditions['Ready'] ? 1.8 : 1;
      return { kind: 'version', ...version, seconds };
    }),
    ...(startedAt === undefined ? [] : [{ kind: 'start', at: startedAt, seconds: 1 } as const]),
    ...answers.slice(1).map((answer): Happening => ({ kind: 'answer', ...answer, seconds: 0.2 })),
    ...probes.map((probe): Happening => ({ kind: 'probe', ...probe, seconds: 0.7 })),
    ...visits.map(
      (visit, index): Happening => ({ kind: 'visit', ...visit, seconds: index === 0 ? 1.2 : 0.45 }),
    ),
    { kind: 'end', at: end, seconds: 0.01 },
  ];
  return all.sort((a, b) => a.at - b.at);
}

const ready = <Name tone="good">Ready</Name>;

export function stops(facts: Facts): StopWithBeats<Happening>[] {
  const { pod, hasProbe, startedAt = Number.POSITIVE_INFINITY, answers } = facts;
  const beats = happenings(facts);
  const versions = only(beats, 'version');
  const early = versions.filter(({ at, tone }) => tone === 'kubelet' && at < startedAt);
  const turnsReady = versions.find(({ conditions }) => conditions['Ready']);
  const passed = only(beats, 'probe').find(({ works }) => works);
  const failed = only(beats, 'probe').findLast(({ works, at }) => !works && at < (passed?.at ?? facts.end));
  return scenesOf(beats, [
    {
      name: 'Stored',
      last: versions.findLast(({ at }) => at < (early[0]?.at ?? startedAt)),
      caption: 'The Pod’s status is almost empty.',
    },
    {
      name: 'Patches',
      last: early.at(-1),
      caption: (
        <>
          The <Name tone="kubelet">kubelet</Name> sends patches: only what has changed.
        </>
      ),
    },
    {
      name: 'Start',
      last: only(beats, 'start')[0],
      caption: `${pod} starts${answers[0]?.works === false ? ', but can’t answer yet' : ', but isn’t Ready yet'}.`,
    },
    {
      name: 'Fail',
      last: failed,
      caption: 'The probe fails, so the Pod isn’t Ready, and a Service refuses requests.',
    },
    { name: 'Pass', last: passed, caption: 'The kubelet’s probe gets an answer.' },
    {
      name: 'Ready',
      last: turnsReady,
      caption: hasProbe ? <>Only now is the Pod {ready}.</> : <>With no probe, running counts as {ready}.</>,
    },
    { name: 'Requests', last: beats.at(-1), caption: outcome(facts) },
  ]);
}

function outcome(facts: Facts): ComponentChildren {
  const [lost, unused] = [lostOf(facts).length, unusedOf(facts).length];
  if (facts.readyAt === undefined) return 'The Pod never turns Ready, so it gets no requests.';
  if (lost > 0)
    return (
      <>
        {facts.hasProbe ? (
          <>The Pod was {ready}, but</>
        ) : (
          <>
            {facts.answers[0]?.works ? 'Not for long' : 'Not at first'}: without a probe, {ready} only means
            running.
          </>
        )}{' '}
        <Name tone="bad">{counted(lost, 'request')} failed</Name>.
      </>
    );
  if (unused > 0)
    return (
      <>
        Yes, but {ready} comes late: {facts.pod} could have answered {counted(unused, 'more request')}.
      </>
    );
  if (!facts.versions.at(-1)?.conditions['Ready'])
    return 'The Pod isn’t Ready anymore, so it gets no requests.';
  if (facts.hasProbe) return <>Yes: with a probe, {ready} means that it has answered.</>;
  return facts.visits.length > 0
    ? 'It works, but the kubelet never checked.'
    : 'The kubelet never checks whether it works.';
}
