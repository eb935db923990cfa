/** Step 23: the kubelet's patches turn the Pod Ready, which lets requests in, whether nginx can answer or not. */
import type { CloseUp } from '../close-up.ts';
import { type Option, Slider, Switch } from '../kit/controls.tsx';
import { Drawing } from './status-patch/drawing.tsx';
import { type Facts, lostOf, read } from './status-patch/facts.ts';
import { stops } from './status-patch/stops.tsx';

const inSeconds = (...values: readonly number[]): Option[] => values.map((value) => [value, `${value} s`]);

const SOON_MS = 6000;

/** nginx was slow, and Ready still waited for it. */
const isReadyWhenItWorks = (facts: Facts): boolean =>
  facts.answers[0]?.works === false && facts.readyAt !== undefined && lostOf(facts).length === 0;

const tooQuick = ({ answers }: Facts): string | undefined =>
  answers[0]?.works ? 'nginx is so quick that none would fail. Slow it down.' : undefined;

export const closeUp: CloseUp<Facts> = {
  program: 'steps/status-patch.ts',
  subject: 'nginx',
  read,
  stops,
  ground: 'server',
  description:
    'The kubelet’s patches land on the stored Pod. Its Ready condition is a winch that lifts a gate between a Service’s requests and nginx.',
  Controls: () => (
    <>
      <Slider setting="startSeconds" label="nginx loads" options={inSeconds(0, 2, 3, 4, 5, 6, 7, 8)} />
      <Switch setting="probe" label="probe" />
      <Slider setting="periodSeconds" label="probe every" options={inSeconds(1, 2, 5, 10)} />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Make Ready wait until nginx can answer.',
      isMet: isReadyWhenItWorks,
      finding: ({ hasProbe }) =>
        hasProbe ? 'Ready waited for the probe.' : 'Ready waited, even without a readiness probe.',
      hint: tooQuick,
    },
    {
      text: 'Make Ready wait, but under 6 seconds.',
      isMet: (facts) => isReadyWhenItWorks(facts) && (facts.readyAt ?? 0) < SOON_MS,
      finding: 'Ready came soon after nginx could answer.',
      hint: (facts) =>
        isReadyWhenItWorks(facts) ? 'Ready came late. What did it wait for?' : tooQuick(facts),
    },
  ],
};
