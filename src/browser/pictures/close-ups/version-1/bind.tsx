/** Step 15's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { type ControlOption, Slider, Switch } from '../kit/controls.tsx';
import { type Facts, rivalOf } from '../steps/bind/facts.ts';
import { closeUp as current } from '../steps/bind.tsx';

const delays = [0, 2, 4, 6, 8, 10].map((millis): ControlOption => [`${millis}ms`, `${millis} ms`]);

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'handoff/last-spot.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Slider setting="redisAfter" label="Delay redis" options={delays} />
      <Switch setting="fails" label="nginx’s binding fails" />
    </>
  ),
  goals: [
    {
      text: 'Let redis win on its first try.',
      isMet: (facts) => facts.attempts[0].stored === undefined && rivalOf(facts)?.storedNode === facts.node,
      finding: 'A failed binding frees the spot.',
      hint(facts) {
        const [first] = facts.attempts;
        const rival = rivalOf(facts);
        if (!rival || rival.node !== undefined) return undefined;
        if (first.forgotten !== undefined) return `The list still had ${first.pod} when ${rival.pod} came.`;
        return rival.created > first.created + 1
          ? `Waiting isn’t enough: ${first.pod} keeps its spot.`
          : undefined;
      },
    },
  ],
};
