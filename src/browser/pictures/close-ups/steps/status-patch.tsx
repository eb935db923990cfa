/** Step 23: the kubelet's patches turn the Pod Ready, which lets requests in, whether nginx can answer or not. */
import type { CloseUp } from '../close-up.ts';
import { type Option, Slider, Switch } from '../kit/controls.tsx';
import { Drawing } from './status-patch/drawing.tsx';
import { type Facts, lostOf, read, unusedOf } from './status-patch/facts.ts';
import { stops } from './status-patch/stops.tsx';

const inSeconds = (...values: readonly number[]): Option[] => values.map((value) => [value, `${value} s`]);

export const closeUp: CloseUp<Facts> = {
  program: 'first-breath/slow-start.ts',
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
      text: 'Get a slow nginx Ready on time.',
      isMet: (facts) =>
        facts.visits.some(({ wasReady }) => !wasReady) && lostOf(facts).length + unusedOf(facts).length === 0,
      finding: 'Frequent probes keep Ready up to date.',
      hint(facts) {
        if (lostOf(facts).length > 0) return 'Ready came too early. What could check?';
        if (unusedOf(facts).length > 0) return 'Ready came late. What did it wait for?';
        return facts.hasProbe && facts.visits.length > 0
          ? 'nginx is so quick that none would fail.'
          : undefined;
      },
    },
  ],
};
