/** The control loop picture's stops (keyframes): one reconcile, and the next one that its writes trigger. */
import type { ComponentChildren } from 'preact';
import type { ReaderCall } from '../../../../../explain/questions/calls.ts';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { changedIn, type Facts, shortName, type TurnObject, withWrite } from './facts.ts';
import { isLoss } from './turn.ts';

export function stops(facts: Facts): Stop[] {
  const { subject, count, failure, next, wasStopped } = facts;
  const changed = changedIn(facts);
  const plays = ({ event }: ReaderCall): boolean => event === facts.call;
  const all: (Stop | false)[] = [
    {
      name: 'Start',
      caption: describeStart(facts),
      shows: [facts.isOwn, facts.items.flatMap(({ earlier }) => earlier ?? [])],
    },
    changed.length > 0 && {
      name: 'Change',
      caption: `${describeChange(changed, facts)}${wasStopped ? ' while the controller is paused' : ''}.`,
      shows: [changed, wasStopped],
    },
    {
      name: 'Watch',
      caption: wasStopped
        ? `The controller resumes, and queues the ${subject.kind}’s name.`
        : changed.length > 0
          ? `Only the ${subject.kind}’s name goes into the queue.`
          : `The ${subject.kind}’s name is in the queue again.`,
      seconds: 1.8,
    },
    {
      name: count ? 'Count' : 'Read',
      caption: describeFinding(facts),
      shows: [count, failure],
      plays,
      seconds: 1.5,
    },
    (!failure || withWrite(facts).length > 0) && {
      name: 'Write',
      caption: describeWrites(facts),
      shows: withWrite(facts),
      plays,
      seconds: 1.9,
    },
    failure?.retryAfter !== undefined && {
      name: 'Retry',
      caption: `It will try again in ${Math.round(failure.retryAfter / 1000)}\u00a0ms.`,
    },
    !failure &&
      next !== undefined && {
        name: 'Again',
        caption: next.count
          ? describeOutcome(facts, next.count.found.length)
          : 'Its own write wakes your controller again.',
        plays: ({ event }) => event === next.call,
        seconds: 2.4,
      },
  ];
  return all.filter((stop) => stop !== false);
}

const replacedIn = (items: readonly TurnObject[]): number =>
  items.filter(({ isReplacement }) => isReplacement).length;

function describeStart({ subject, count, label, labelKey, items }: Facts): string {
  if (!count) return `Your controller looks after a ${subject.kind}.`;
  const pods = formatCount(count.wanted, 'Pod');
  const lost = items.filter(({ earlier }) => earlier).length;
  if (lost > 0 && replacedIn(items) === lost)
    return `The ReplicaSet asks for ${pods}. The controller has already replaced ${lost}.`;
  if (lost > 0)
    return `The ReplicaSet has lost ${formatCount(lost, 'Pod')} before. It still asks for ${count.wanted}.`;
  return `The ReplicaSet asks for ${pods}${label ? ` labeled ${labelKey}=${label}` : ''}.`;
}

/**
 * Returns the last caption. It never says what a reader's controller counted, because the trace only shows
 * which Pods existed.
 */
function describeOutcome(facts: Facts, now: number): ComponentChildren {
  const { isOwn, count } = facts;
  const [created, deleted] = [withWrite(facts, 'created').length, withWrite(facts, 'deleted').length];
  if (!count || created + deleted === 0) return `The ReplicaSet now has ${formatCount(now, 'Pod')}.`;
  const [found, wanted] = [count.found.length, formatCount(count.wanted, 'Pod')];
  const did =
    created > 0 ? `created ${created === 1 && found > 0 ? 'another' : created}` : `deleted ${deleted}`;
  if (isOwn && now !== count.wanted)
    return (
      <>
        <Name tone="reader">Your controller</Name> {did}, which makes {formatCount(now, 'Pod')}. The
        ReplicaSet asks for {count.wanted}.
      </>
    );
  const lost = facts.items.filter(({ change, earlier }) => isLoss(change ?? earlier)).length;
  if (created > 0 && lost > created && replacedIn(facts.items) + created === lost)
    return (
      <>
        The ReplicaSet lost {lost} Pods, and{' '}
        <Name tone={isOwn ? 'reader' : 'scheduler'}>{isOwn ? 'your' : 'its'} controller</Name> replaced{' '}
        {lost === 2 ? 'both, one after the other' : 'them all, in several rounds'}.
      </>
    );
  return isOwn ? (
    <>
      <Name tone="reader">Your ReplicaSet controller</Name> {did}. With {wanted}, it has nothing more to do.
    </>
  ) : (
    <>
      <Name tone="scheduler">The ReplicaSet controller</Name> wanted {wanted}, counted {found}, and {did}.
    </>
  );
}

const formatRemaining = ({ wanted, found: { length } }: NonNullable<Facts['count']>): string =>
  `${length > wanted ? formatCount(length, 'Pod') : `${length} of ${formatCount(wanted, 'Pod')}`} left`;

const verbs = {
  new: 'created',
  changed: 'changed',
  relabeled: 'relabeled',
  terminating: 'deleted',
  gone: 'deleted',
};

function describeChange([first, ...others]: readonly TurnObject[], { label }: Facts): string {
  if (!first?.change || others.length > 0) return `${others.length + 1} objects change`;
  if (first.change === 'relabeled' && label && first.label !== label)
    return `A ${first.kind} loses the label ${label}, but keeps running`;
  return `A ${first.kind} is ${verbs[first.change]}`;
}

function describeFinding({ count, reads = [], failure, isOwn, items }: Facts): ComponentChildren {
  if (failure)
    return failure.retryAfter === undefined ? (
      <>
        Your controller never comes to rest, so <Name tone="bad">it’s stopped</Name>.
      </>
    ) : (
      <>
        Your controller <Name tone="bad">fails with an error</Name>.
      </>
    );
  if (count && isOwn && replacedIn(items) > 0)
    return `Your controller runs again. With what it created earlier, it has ${count.found.length} of ${formatCount(count.wanted, 'Pod')}.`;
  if (count && isOwn) return `Your controller runs, with ${formatRemaining(count)}.`;
  if (count)
    return `The controller wants ${formatCount(count.wanted, 'Pod')}, and finds ${count.found.length}.`;
  const missing = reads.find(({ found }) => found === 0);
  if (missing) return `Your controller looks for a ${missing.kind}, and finds none.`;
  return reads.length > 0
    ? 'Your controller reads from its cache.'
    : 'Your controller doesn’t look anything up.';
}

function describeWrites(facts: Facts): ComponentChildren {
  if (facts.refused > 0)
    return (
      <>
        The API server <Name tone="bad">rejects {formatCount(facts.refused, 'write')}</Name>.
      </>
    );
  const [created, deleted, changed] = [
    withWrite(facts, 'created'),
    withWrite(facts, 'deleted'),
    withWrite(facts, 'changed'),
  ];
  if (created[0]) return `So it creates ${formatCount(created.length, `new ${created[0].kind}`)}.`;
  if (deleted[0]) return `So it deletes ${formatCount(deleted.length, deleted[0].kind)}.`;
  return changed[0]
    ? `So it changes the ${changed[0].kind} ${shortName(changed[0].name)}.`
    : facts.count && facts.count.found.length < facts.count.wanted
      ? 'Your controller creates nothing, so no Pod comes back.'
      : 'Nothing in the API server changes.';
}
