/** Step 12: each watch is a pipe out of the API server. A change enters the pipes whose filters it matches. */
import type { CloseUp } from '../close-up.ts';
import { Choice, Group, type Option, Switch } from '../kit/controls.tsx';
import { Drawing } from './watch-fan-out/drawing.tsx';
import { type Facts, read, readerOf } from './watch-fan-out/facts.ts';
import { selectorWords } from './watch-fan-out/filters.ts';
import { stops } from './watch-fan-out/stops.tsx';

const selectors = ['', 'spec.nodeName=', 'spec.nodeName=node-2', 'status.phase=Pending'].map(
  (selector): Option => [selector, selectorWords(selector)],
);

export const closeUp: CloseUp<Facts> = {
  program: 'steps/watch-fan-out.ts',
  subject: 'nginx',
  read,
  stops,
  ground: 'quiet',
  description:
    'Pipes lead from the API server to four watchers. Each pipe has a filter, and the messages that pass it line up at the far end.',
  Controls: () => (
    <>
      <Choice setting="fieldSelector" label="Your filter" options={selectors} />
      <Group label="Your watch">
        <Switch setting="breaks" label="breaks" />
        <Switch setting="resumes" label="resumes" />
      </Group>
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Get DELETED for a Pod that still exists.',
      isMet: (facts) => readerOf(facts)?.deliveries.some(({ type }) => type === 'DELETED') ?? false,
      finding: 'DELETED can mean “no longer matches”.',
      hint: (facts) =>
        readerOf(facts)?.deliveries.every(({ type }) => !type) ? 'nginx has to match at first.' : undefined,
    },
    {
      text: 'Learn late that nginx left your filter.',
      isMet: (facts) =>
        readerOf(facts)?.deliveries.some(({ type, wasAway }) => wasAway && type === 'DELETED') ?? false,
      finding: 'A resumed watch catches up.',
      hint,
    },
  ],
};

function hint(facts: Facts): string | undefined {
  const { deliveries = [] } = readerOf(facts) ?? {};
  const away = deliveries.filter(({ wasAway }) => wasAway);
  const isDeleted = deliveries.some(({ type }) => type === 'DELETED');
  if (away.length === 0) return isDeleted ? 'That one came on time. Break your watch.' : undefined;
  if (isDeleted) return 'nginx left that filter before the break.';
  const isRestarted = away.some(({ type }) => !type);
  return isRestarted ? 'A new watch skips what you missed.' : 'Which filter will nginx stop matching?';
}
