/** Step 23's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { inSeconds, Slider, Switch } from '../kit/controls.tsx';
import { answeredWhileNotReady, type Facts, failedWhileReady } from '../steps/status-patch/facts.ts';
import { reportStops } from '../steps/status-patch/stops.tsx';
import { closeUp as current } from '../steps/status-patch.tsx';

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'first-breath/slow-start.ts',
  settings: undefined,
  stops: reportStops,
  Controls: () => (
    <>
      <Slider setting="startSeconds" label="nginx loads" options={inSeconds(0, 2, 3, 4, 5, 6, 7, 8)} />
      <Switch setting="probe" label="probe" />
      <Slider setting="periodSeconds" label="probe every" options={inSeconds(1, 2, 5, 10)} />
    </>
  ),
  goals: [
    {
      text: 'Get a slow nginx Ready on time.',
      isMet: (facts) =>
        facts.visits.some(({ wasReady }) => !wasReady) &&
        failedWhileReady(facts).length + answeredWhileNotReady(facts).length === 0,
      finding: 'Frequent probes keep Ready up to date.',
      hint(facts) {
        if (failedWhileReady(facts).length > 0) return 'Ready came too early. What could check?';
        if (answeredWhileNotReady(facts).length > 0) return 'Ready came late. What did it wait for?';
        return facts.hasProbe && facts.visits.length > 0
          ? 'nginx is so quick that none would fail.'
          : undefined;
      },
    },
  ],
};
