/** Step 27: a request is lost whenever a rule on the client's node leads to a Pod that isn't listening. */
import type { CloseUp } from '../close-up.ts';
import { type Option, Slider, Switch } from '../kit/controls.tsx';
import { Drawing } from './rollout/drawing.tsx';
import { type Facts, lostIn, read, stopsTooSoon, subjects } from './rollout/facts.ts';
import { stops } from './rollout/stops.tsx';

const seconds = (...values: readonly number[]): Option[] => values.map((value) => [value, `${value}\u00a0s`]);

export const closeUp: CloseUp<Facts> = {
  program: 'life/rollout.ts',
  subjects,
  read,
  stops,
  ground: 'kubelet',
  description:
    'Requests ride along a belt, and fall through funnels, the rules, onto Pods. Below, bars show when each Pod listened and had a rule.',
  Controls: () => (
    <>
      <Switch setting="probe" label="readiness probe" />
      <Slider setting="preStopSeconds" label="preStop" options={seconds(0, 1, 2, 3, 5)} />
      <Slider setting="startSeconds" label="nginx starts in" options={seconds(0, 1, 2, 3)} />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Lose requests at the new Pod only.',
      isMet: (facts) =>
        facts.lost.early > 0 && facts.lost.early === lostIn(facts) && !facts.backends.some(stopsTooSoon),
      finding: 'A Pod can get its rule before it listens.',
      hint({ lost, backends }) {
        if (lost.early > 0) return 'The old Pod still stops too soon.';
        return backends.some(stopsTooSoon) ? undefined : 'The old Pod is safe. What about the new?';
      },
    },
  ],
};
