/** Step 27's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { inSeconds, Slider, Switch } from '../kit/controls.tsx';
import { countLostRequests, type Facts, stopsTooSoon } from '../steps/rollout/facts.ts';
import { closeUp as current } from '../steps/rollout.tsx';

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'life/rollout.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Switch setting="probe" label="readiness probe" />
      <Slider setting="preStopSeconds" label="preStop" options={inSeconds(0, 1, 2, 3, 5)} />
      <Slider setting="startSeconds" label="nginx starts in" options={inSeconds(0, 1, 2, 3)} />
    </>
  ),
  goals: [
    {
      text: 'Lose requests at the new Pod only.',
      isMet: (facts) =>
        facts.lost.early > 0 &&
        facts.lost.early === countLostRequests(facts) &&
        !facts.backends.some(stopsTooSoon),
      finding: 'A Pod can get its rule before it listens.',
      hint({ lost, backends }) {
        if (lost.early > 0) return 'The old Pod still stops too soon.';
        return backends.some(stopsTooSoon) ? undefined : 'The old Pod is safe. What about the new?';
      },
    },
  ],
};
