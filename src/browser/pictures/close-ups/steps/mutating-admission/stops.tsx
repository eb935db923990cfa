/** Step 7's stops: one for each plugin and webhook of the run. */
import type { ComponentChildren } from 'preact';
import { counted } from '../../../../base/words/count-words.ts';
import type { Tone } from '../../../shapes/tone.ts';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { type Facts, FIRST_MUTATOR_STOP, type Mutator } from './facts.ts';
import { linesAt } from './growing-lines.ts';

const shortNames: Readonly<Record<string, string>> = {
  ServiceAccount: 'Token',
  DefaultTolerationSeconds: 'Tolerations',
};

export const hasStopped = ({ outcome }: Mutator): boolean => outcome === 'rejected' || outcome === 'failed';
export const toneOf = ({ kind }: Mutator): Tone => (kind === 'plugin' ? 'server' : 'reader');

/** A run's only webhook needs no other name. */
export const isOnlyWebhook = (mutator: Mutator, { mutators }: Facts): boolean =>
  mutators.every((other) => (other.kind === 'webhook') === (other === mutator));

/** The mutator that the second round is drawn at: the first one that writes anything. */
export const againOf = ({ mutators }: Facts): number =>
  Math.max(
    0,
    mutators.findIndex(({ written }) => written[1] > 0),
  );

export function stops(facts: Facts): Stop[] {
  const { mutators, lines, sender, hasSecondRound, rejection } = facts;
  const changesAt = (stop: number): string[] =>
    lines.filter(({ added, removed }) => added === stop || removed === stop).map(({ text }) => text);
  const [sent, last] = [linesAt(lines, 0).length, FIRST_MUTATOR_STOP + mutators.length];
  const again = mutators[againOf(facts)];
  const secondRound: Stop = {
    name: 'Round 2',
    caption: again?.written[1] ? (
      <>
        The Pod changed, so the plugins run again. <Name tone={toneOf(again)}>{again.name}</Name> writes{' '}
        {counted(again.written[1], 'line')}.
      </>
    ) : (
      'The Pod changed, so the plugins run again. They add nothing.'
    ),
    shows: changesAt(last),
    seconds: 1.6,
  };
  return [
    {
      name: 'Sent',
      caption: (
        <>
          <Name tone="kubectl">{sender}</Name> sends {counted(sent, 'line')}.
        </>
      ),
      shows: changesAt(0),
    },
    { name: 'Defaults', caption: 'The API server fills in defaults.', shows: changesAt(1), seconds: 1.4 },
    ...mutators.map(
      (mutator, index): Stop => ({
        name: isOnlyWebhook(mutator, facts) ? 'Webhook' : (shortNames[mutator.name] ?? mutator.name),
        caption: captionOf(mutator, facts, FIRST_MUTATOR_STOP + index),
        shows: [mutator.outcome, changesAt(FIRST_MUTATOR_STOP + index)],
        isMissed: mutator.outcome === 'not reached',
        plays: ({ callee, object }) => callee === mutator.name && object === facts.pod,
        seconds: 1.4,
      }),
    ),
    ...(hasSecondRound ? [secondRound] : []),
    {
      name: 'Done',
      caption: answerOf(facts, last),
      isMissed: rejection !== undefined,
    },
  ];
}

/** Who put the token there, or why there's none. */
function answerOf({ lines, mutators }: Facts, last: number): ComponentChildren {
  const mount = linesAt(lines, last).find(({ tokenOf }) => tokenOf);
  if (mount)
    return (
      <>
        <Name tone={mount.tone}>{mount.author}</Name> added the token’s volume. The kubelet fills it later.
      </>
    );
  if (lines.some(({ tokenOf }) => tokenOf))
    return 'The token’s mount was deleted, and round 2 didn’t put it back.';
  const isOff = mutators.some(({ name, outcome }) => name === 'ServiceAccount' && outcome === 'off');
  return isOff
    ? 'Without the ServiceAccount plugin, the Pod gets no token.'
    : 'ServiceAccount added no token to this Pod.';
}

function captionOf(mutator: Mutator, facts: Facts, stop: number): ComponentChildren {
  const removed = facts.lines.filter((line) => line.removed === stop).length;
  const [written] = mutator.written;
  const isToken = facts.lines.some(({ tokenOf, added }) => tokenOf && added === stop);
  const did = {
    changed: isToken
      ? `writes ${counted(written, 'line')} for a token volume`
      : removed > written
        ? `deletes ${counted(removed, 'line')}`
        : `writes ${counted(written, 'line')}`,
    unchanged: 'changes nothing',
    off: 'is switched off',
    rejected: 'rejects the Pod, so it’s never stored',
    failed: 'fails, so the Pod is never stored',
    ignored: 'fails, and is ignored',
    'not reached': 'never sees the Pod',
  }[mutator.outcome];
  return (
    <>
      <Name tone={toneOf(mutator)}>{isOnlyWebhook(mutator, facts) ? 'Your webhook' : mutator.name}</Name>{' '}
      {did}.
    </>
  );
}
