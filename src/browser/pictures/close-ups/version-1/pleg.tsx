/** Step 22's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, optionsOf, useSettings } from '../kit/controls.tsx';
import type { Facts } from '../steps/pleg/facts.ts';
import { closeUp as current } from '../steps/pleg.tsx';

const failureModes: readonly ControlOption[] = [
  ['crash', 'crashes'],
  ['hang', 'hangs'],
  ['slow', 'loads 10 s'],
  ['slower', 'loads 20 s'],
];
const probes = optionsOf('none', 'readiness', 'liveness');

const hasCrashed = ({ lives }: Facts): boolean => lives.some(({ exit }) => exit && !exit.wasStopped);

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'first-breath/who-knows.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Choice setting="trouble" label="nginx" options={failureModes} />
      <Choice
        setting="probe"
        label={`probe every ${useSettings()['periodSeconds'] ?? 5} s`}
        options={probes}
      />
    </>
  ),
  goals: [
    {
      text: 'Get CrashLoopBackOff without a crash.',
      isMet: (facts) => !hasCrashed(facts) && facts.lives.some(({ wait }) => wait),
      finding: 'Liveness can kill an nginx that’s loading.',
      hint(facts) {
        const { probe, lives } = facts;
        if (hasCrashed(facts)) return probe && 'That’s still a crash.';
        if (lives.length > 1) return 'A restart cured that. What can’t it cure?';
        if (probe !== 'liveness') return 'Nothing ended the container. What could?';
        return 'Close. It takes three failures in a row.';
      },
    },
  ],
};
