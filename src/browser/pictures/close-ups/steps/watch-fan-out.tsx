/** Step 12: each watch is a pipe out of the API server. A change enters the pipes whose filters it matches. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, Switch } from '../kit/controls.tsx';
import { Drawing } from './watch-fan-out/drawing.tsx';
import { type Delivery, type Facts, read, readerWatchOf } from './watch-fan-out/facts.ts';
import { formatSelector } from './watch-fan-out/filters.ts';
import { settings } from './watch-fan-out/settings.ts';
import { findStopEvents } from './watch-fan-out/stop-events.ts';
import { stops } from './watch-fan-out/stops.tsx';

const selectors = ['', 'spec.nodeName=', 'spec.nodeName=node-2', 'status.phase=Pending'].map(
  (selector): ControlOption => [selector, formatSelector(selector)],
);

const reconnections: readonly ControlOption[] = [
  ['no', 'no'],
  ['restart', 'restart'],
  ['resume', 'resume'],
];

export const closeUp: CloseUp<Facts> = {
  program: 'steps/watch-fan-out.ts',
  settings,
  subject: 'nginx',
  read,
  stops,
  findStopEvents,
  ground: 'quiet',
  description:
    'Pipes lead from the API server to four watchers. Each pipe has a filter, and the messages that pass it line up at the far end.',
  table: ({ watchers }) => [
    ['Watcher', 'Messages'],
    ...watchers.map(({ role, node, deliveries }) => [
      role === 'reader' ? 'you' : node ? `${node}’s ${role}` : role,
      deliveries.flatMap(({ type }) => type ?? []).join(', ') || 'none',
    ]),
  ],
  Controls: () => (
    <>
      <Choice setting="fieldSelector" label="Your filter" options={selectors} />
      <Switch setting="breaks" label="disconnect" />
      <Choice setting="reconnects" label="reopen" options={reconnections} />
    </>
  ),
  Drawing,
  isWarmUpDone: ({ watchers }) =>
    watchers.some(
      ({ selector = '', deliveries }) =>
        /nodeName==?node-\d/.test(selector) && !deliveries.some(({ type }) => type),
    ),
  goals: [
    {
      text: 'Make your watch get DELETED for a Pod that still exists.',
      isMet: (facts) => findSelectorExit(facts) !== undefined,
      finding: 'DELETED can mean “no longer matches”.',
      hint(facts) {
        if (findLastDeletion(facts)) return 'That Pod is really gone. Could it leave your filter instead?';
        return readerWatchOf(facts)?.deliveries.every(({ type }) => !type)
          ? `${facts.pod} has to match at first.`
          : undefined;
      },
    },
    {
      text: 'Disconnect your watch, then resume it to get a DELETED event that it missed.',
      isMet: (facts) => findLastDeletion(facts)?.wasAway ?? false,
      finding: 'A resumed watch catches up.',
      hint,
    },
  ],
};

const findLastDeletion = (facts: Facts): Delivery | undefined =>
  readerWatchOf(facts)?.deliveries.findLast(({ type }) => type === 'DELETED');

/** Finds a DELETED event for a Pod that still exists, but no longer matches the reader's selector. */
const findSelectorExit = (facts: Facts): Delivery | undefined =>
  readerWatchOf(facts)?.deliveries.find(
    ({ type }, row) => type === 'DELETED' && facts.writes[row]?.phase !== 'Gone',
  );

function hint(facts: Facts): string | undefined {
  const { deliveries = [], endsOpen } = readerWatchOf(facts) ?? {};
  const away = deliveries.filter(({ wasAway }) => wasAway);
  if (away.length === 0) return findLastDeletion(facts) && 'That one came on time. Disconnect your watch.';
  if (findLastDeletion(facts)) return `${facts.pod} left that filter before the break.`;
  if (!endsOpen) return 'Your watch is still closed.';
  const isRestarted = away.some(({ type }) => !type);
  return isRestarted ? 'A new watch skips what you missed.' : `Which filter will ${facts.pod} stop matching?`;
}
