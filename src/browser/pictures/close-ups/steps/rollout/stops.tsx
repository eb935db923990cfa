/**
 * Step 27's stops (keyframes). Each is a moment of the rollout, and the drawing interpolates between them.
 */
import type { ComponentChildren } from 'preact';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import { clamp } from '../../../clock/motion.ts';
import type { Stop } from '../../close-up.ts';
import { formatCaptionTime, Name } from '../../kit/text.tsx';
import {
  countLostRequests,
  type Facts,
  formatTenthsOfSeconds,
  hasDeletion,
  isDuring,
  type LossReason,
  stopsTooSoon,
} from './facts.ts';

interface Instant extends Stop {
  readonly at: number;
}

/** The delay between an event, such as a Pod's deletion, and its stop, so that the effect is visible. */
const SETTLE_MS = 60;

export function stops(facts: Facts): Instant[] {
  const { axis } = facts;
  const middle = buildChangeStops(facts)
    .filter(({ at }) => at > axis.from && at < axis.to)
    .toSorted((a, b) => a.at - b.at);
  const all: Instant[] = [
    { name: 'Start', at: axis.from, caption: 'A rule leads each request to a Pod.' },
    ...middle,
    { name: 'End', at: axis.to, caption: describeOutcome(facts), shows: facts.lost },
  ];
  return all.map((stop, index) => ({
    ...stop,
    shows: [stop.shows, Math.round(stop.at / 100)],
    seconds: clamp((stop.at - (all[index - 1]?.at ?? 0)) / 250, 0.9, 3),
  }));
}

/** Builds the stops for what happens to the first new Pod, and to the first Pod that's deleted. */
function buildChangeStops({ backends }: Facts): Instant[] {
  const fresh = backends.find(({ createdAt }) => createdAt >= 0);
  const [old] = backends
    .filter(({ deletedAt }) => deletedAt !== undefined)
    .toSorted((a, b) => (a.deletedAt ?? 0) - (b.deletedAt ?? 0));
  const changes: Instant[] = [];
  if (fresh)
    changes.push({
      name: 'New',
      at: fresh.createdAt + 200,
      caption:
        fresh.createdAt < (old?.deletedAt ?? Infinity)
          ? 'The rollout creates a new Pod first.'
          : 'Only now is a new Pod created.',
    });
  const [readyAt, listensAt] = [fresh?.ready[0]?.from, fresh?.listening[0]?.from];
  if (fresh && readyAt !== undefined) {
    const isEarly = !isDuring(fresh.listening, readyAt);
    changes.push({
      name: 'Ready',
      at: readyAt + 5,
      caption: isEarly
        ? 'The new Pod counts as ready, but isn’t listening.'
        : 'The new Pod listens, and counts as ready.',
      shows: isEarly,
    });
    if (isEarly && listensAt !== undefined)
      changes.push({
        name: 'Listen',
        at: listensAt + SETTLE_MS,
        caption: 'Only now does the new Pod listen.',
      });
  }
  if (old?.deletedAt === undefined) return changes;
  const unroutedAt = old.routed.at(-1)?.to ?? old.deletedAt;
  const hasStopped = !isDuring(old.listening, old.deletedAt + SETTLE_MS);
  changes.push({
    name: 'Delete',
    at: old.deletedAt + SETTLE_MS,
    caption: hasStopped ? (
      <>
        The old Pod stops, but <Name tone="bad">its rule stays</Name>
        {unroutedAt - old.deletedAt <= SETTLE_MS && ' for a moment'}.
      </>
    ) : (
      'The old Pod is deleted, but keeps listening.'
    ),
    shows: hasStopped,
  });
  if (unroutedAt - old.deletedAt > 4 * SETTLE_MS)
    changes.push(
      {
        name: 'Wait',
        at: old.deletedAt + 0.7 * (unroutedAt - old.deletedAt),
        caption: (
          <>
            <Name tone="runtime">kube-proxy</Name> rewrites rules at most once a second.
          </>
        ),
      },
      {
        name: 'Sync',
        at: unroutedAt + SETTLE_MS,
        caption: `After ${formatTenthsOfSeconds(unroutedAt - old.deletedAt)}, kube-proxy removes the old rule.`,
        shows: stopsTooSoon(old),
      },
    );
  return changes;
}

const causes: Readonly<Record<LossReason, string>> = {
  stopped: 'the node’s rule still led to a stopped Pod',
  early: 'a rule led to a Pod that didn’t listen yet',
  'no rule': 'the node had no rule for any Pod',
  other: 'they failed on the way to their Pod',
};

function describeOutcome(facts: Facts): ComponentChildren {
  const lost = countLostRequests(facts);
  if (lost === 0 && !hasDeletion(facts)) return 'No Pod is replaced in this run, and no request is lost.';
  if (lost === 0)
    return facts.gapMs > 0 ? (
      `No request is lost, but for ${formatCaptionTime(1000 * facts.gapMs)}, a rule led to a Pod that wasn’t listening.`
    ) : (
      <>
        <Name tone="good">No request is lost:</Name> each Pod listened while it had a rule.
      </>
    );
  const [cause, other] = (Object.keys(causes) as LossReason[]).filter((each) => facts.lost[each] > 0);
  const why = cause && !other ? `: ${causes[cause]}.` : ', for more than one reason.';
  return (
    <>
      <Name tone="bad">{formatCount(lost, 'request')} lost</Name>
      {facts.deletesFirst ? ': the old Pods were deleted before a new one existed.' : why}
    </>
  );
}
