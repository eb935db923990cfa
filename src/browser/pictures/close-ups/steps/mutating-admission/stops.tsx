/** Step 7's stops: one for each plugin and webhook of the run. */
import type { ComponentChildren } from 'preact';
import { BOOK_CHANGE, describeChange } from '../../../../../explain/change/pod-changes.ts';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import type { Tone } from '../../../shapes/tone.ts';
import type { Stop } from '../../close-up.ts';
import { Name, truncateToWidth } from '../../kit/text.tsx';
import { describeMutation, summarizeChanges } from './change-names.ts';
import { type Facts, FIRST_MUTATOR_STOP, hasEmptyMount, type Mutator } from './facts.ts';
import { linesAt } from './line-history.ts';

const shortNames: Readonly<Record<string, string>> = {
  ServiceAccount: 'Token',
  DefaultTolerationSeconds: 'Tolerations',
};

export const hasBlockedPod = ({ outcome }: Mutator): boolean =>
  outcome === 'rejected' || outcome === 'failed';
export const toneOf = ({ kind }: Mutator): Tone => (kind === 'plugin' ? 'server' : 'reader');

const isOnlyWebhook = (mutator: Mutator, { mutators }: Facts): boolean =>
  mutators.every((other) => (other.kind === 'webhook') === (other === mutator));

/** Names a mutator. A run's only webhook is the reader's. */
export const labelOf = (mutator: Mutator, facts: Facts): string =>
  isOnlyWebhook(mutator, facts) ? 'your webhook' : mutator.name;

const titleOf = (mutator: Mutator, facts: Facts): string =>
  labelOf(mutator, facts).replace(/^\w(?=\w* webhook$)/, (letter) => letter.toUpperCase());

/**
 * Returns the index of the mutator at which the drawing shows round 2, when admission runs again: the one that
 * stops the Pod, or else the first that changes it, or else 0.
 */
export function secondRoundMutatorIndex({ mutators }: Facts): number {
  const mutator = mutators.find(hasBlockedPod) ?? mutators.find(({ written }) => written[1] > 0);
  return mutator ? mutators.indexOf(mutator) : 0;
}

export function stops(facts: Facts): Stop[] {
  const { mutators, lines, sender, hasSecondRound, rejection } = facts;
  const changesAt = (stop: number): string[] =>
    lines.filter(({ added, removed }) => added === stop || removed === stop).map(({ text }) => text);
  const [sent, last] = [linesAt(lines, 0).length, FIRST_MUTATOR_STOP + mutators.length];
  const again = mutators[secondRoundMutatorIndex(facts)];
  const stopper = mutators.find(hasBlockedPod);
  const secondRound: Stop = {
    name: 'Round 2',
    caption: stopper ? (
      <>The plugins run again. {describeMutator(stopper, facts)}</>
    ) : again?.written[1] ? (
      <>
        The plugins run again. <Name tone={toneOf(again)}>{titleOf(again, facts)}</Name>{' '}
        {describeMutation(again, 1)?.clause}.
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
          <Name tone="kubectl">{sender}</Name> sends {formatCount(sent, 'line')}.
        </>
      ),
      shows: changesAt(0),
    },
    { name: 'Defaults', caption: describeDefaults(changesAt(1)), shows: changesAt(1), seconds: 1.4 },
    ...mutators.map(
      (mutator, index): Stop => ({
        name: isOnlyWebhook(mutator, facts) ? 'Webhook' : (shortNames[mutator.name] ?? mutator.name),
        caption: describeMutator(
          hasSecondRound && mutator === stopper ? { ...mutator, outcome: 'changed' } : mutator,
          facts,
        ),
        shows: [mutator.outcome, changesAt(FIRST_MUTATOR_STOP + index)],
        isMissed: mutator.outcome === 'not reached',
        plays: ({ callee, object }) => callee === mutator.name && object === facts.pod,
        seconds: 1.4,
      }),
    ),
    ...(hasSecondRound ? [secondRound] : []),
    {
      name: 'Done',
      caption: describeResult(facts, last),
      isMissed: rejection !== undefined,
    },
  ];
}

/**
 * Says how many defaults were filled in. The namespace is named separately, so the count matches step 8's.
 */
function describeDefaults(lines: readonly string[]): string {
  const values = lines.filter((line) => !line.endsWith(':'));
  const defaults = values.filter((line) => !line.startsWith('  namespace:'));
  const namespace = defaults.length < values.length ? 'the namespace and ' : '';
  return `The API server fills in ${namespace}${formatCount(defaults.length, 'default')}.`;
}

/** The most characters in a webhook's effect that leave room for a second sentence in the caption. */
const SHORT_EFFECT = 32;

/** Returns the last caption: who added the service account token, and what the reader's webhook did. */
function describeResult(facts: Facts, last: number): ComponentChildren {
  const readerMutators = facts.mutators.filter((each) => toneOf(each) === 'reader');
  const mutator = readerMutators.find(({ outcome }) => outcome === 'changed') ?? readerMutators[0];
  if (!mutator) return describeToken(facts, last);
  const who = <Name tone="reader">{titleOf(mutator, facts)}</Name>;
  const effect = describeEffect(mutator);
  if (facts.invalid)
    return (
      <>
        {who} {effect}. The Pod is invalid.
      </>
    );
  if (facts.unknownField)
    return `A Pod has no field ${truncateToWidth(facts.unknownField, 340)}, so the API server dropped it.`;
  const isBack =
    facts.lines.some(({ tokenOf, removed }) => tokenOf && removed) &&
    facts.containers.every(({ hasToken }) => hasToken);
  if (isBack && mutator.changes[0].some(({ verb }) => verb === 'removed'))
    return <>{who} removed the token’s mount, but round 2 added one again.</>;
  if (hasEmptyMount(facts)) return <>{who} replaced the token’s volume, so the mount has no token.</>;
  const token = describeToken(facts, last);
  // The token answers the step's question, so it comes first until the reader changes what the webhook does.
  if (effect === BOOK_CHANGE)
    return (
      <>
        {token} {who} {effect}.
      </>
    );
  return (
    <>
      {who} {effect}.{effect.length <= SHORT_EFFECT && <> {token}</>}
    </>
  );
}

/** Describes the changes that last. If none of the reader's changes does, says that they were undone. */
function describeEffect({ outcome, changes, undone }: Mutator): string {
  const lasting = summarizeChanges(
    changes.flat().filter((change) => !undone.includes(describeChange(change))),
  );
  if (undone[0] && (!lasting || lasting === BOOK_CHANGE))
    return `${truncateToWidth(undone[0], 400)}, but that was undone`;
  return lasting ?? (outcome === 'ignored' ? 'failed, and was ignored' : 'returned no changes');
}

function describeToken({ lines, mutators }: Facts, last: number): ComponentChildren {
  const mount = linesAt(lines, last).find(({ tokenOf }) => tokenOf);
  if (mount)
    return (
      <>
        <Name tone={mount.tone}>{mount.author}</Name> added the token’s volume.
      </>
    );
  if (lines.some(({ tokenOf }) => tokenOf)) return 'The token’s mount is gone.';
  const isOff = mutators.some(({ name, outcome }) => name === 'ServiceAccount' && outcome === 'off');
  return isOff ? 'Without ServiceAccount, there’s no token.' : 'ServiceAccount added no token.';
}

function describeMutator(mutator: Mutator, facts: Facts): ComponentChildren {
  const effect = {
    changed: describeMutation(mutator, 0)?.clause ?? 'changes nothing',
    unchanged: 'changes nothing',
    off: 'is switched off',
    rejected: 'rejects the Pod, so it’s never stored',
    failed: 'fails, so the Pod is never stored',
    ignored: 'fails, and is ignored',
    'not reached': 'never sees the Pod',
  }[mutator.outcome];
  return (
    <>
      <Name tone={toneOf(mutator)}>{titleOf(mutator, facts)}</Name> {effect}.
    </>
  );
}
