/** Step 22: a container dies, the kubelet starts another, and the waits double. A probe can have the same effect. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type Option, useSettings } from '../kit/controls.tsx';
import { Drawing } from './pleg/drawing.tsx';
import { type Facts, read } from './pleg/facts.ts';
import { stops } from './pleg/stops.tsx';

const troubles: readonly Option[] = [
  ['crash', 'crashes'],
  ['hang', 'hangs'],
  ['slow', 'loads 10 s'],
  ['slower', 'loads 20 s'],
];
const probes: readonly Option[] = [
  ['none', 'none'],
  ['readiness', 'readiness'],
  ['liveness', 'liveness'],
];

const hasCrashed = ({ lives }: Facts): boolean => lives.some(({ exit }) => exit && !exit.wasStopped);

export const closeUp: CloseUp<Facts> = {
  program: 'first-breath/who-knows.ts',
  read,
  stops,
  ground: 'kubelet',
  description:
    'The kubelet puts one container after another into the Pod. Each one that dies falls onto a time axis, where arches show the waits between them.',
  Controls: () => (
    <>
      <Choice setting="trouble" label="nginx" options={troubles} />
      <Choice
        setting="probe"
        label={`probe every ${useSettings()['periodSeconds'] ?? 5} s`}
        options={probes}
      />
    </>
  ),
  Drawing,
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
