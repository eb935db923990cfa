/** Step 12's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption } from '../kit/controls.tsx';
import { type Facts, readerWatchOf } from '../steps/watch-fan-out/facts.ts';
import { closeUp as current } from '../steps/watch-fan-out.tsx';

const selectors: readonly ControlOption[] = [
  ['', 'all'],
  ['spec.nodeName=', 'no node'],
  ['spec.nodeName=node-1', 'node-1'],
  ['status.phase=Pending', 'Pending'],
];

const connections: readonly ControlOption[] = [
  ['stays', 'stays open'],
  ['restarts', 'restarts'],
  ['resumes', 'resumes'],
];

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'handoff/your-watch.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Choice setting="fieldSelector" label="Your filter" options={selectors} />
      <Choice setting="connection" label="Your watch" options={connections} />
    </>
  ),
  goals: [
    {
      text: 'Learn late that nginx left your filter.',
      isMet: (facts) =>
        readerWatchOf(facts)?.deliveries.some(({ type, wasAway }) => wasAway && type === 'DELETED') ?? false,
      finding: 'A resumed watch catches up.',
      hint,
    },
  ],
};

function hint(facts: Facts): string | undefined {
  const { deliveries = [] } = readerWatchOf(facts) ?? {};
  const away = deliveries.filter(({ wasAway }) => wasAway);
  const isDeleted = deliveries.some(({ type }) => type === 'DELETED');
  if (away.length === 0) return isDeleted ? 'That one came on time. Interrupt your watch.' : undefined;
  if (isDeleted) return 'nginx left that filter before the break.';
  const isRestarted = away.some(({ type }) => !type);
  return isRestarted ? 'A restart skips what you missed.' : 'Which filter will nginx stop matching?';
}
