/** Step 15: one node, in the scheduler's own list and in etcd. The list is ahead while the binding travels. */
import type { CloseUp } from '../close-up.ts';
import { type Option, Slider, Switch } from '../kit/controls.tsx';
import { Drawing } from './bind/drawing.tsx';
import { type Facts, read, rivalOf, subjects } from './bind/facts.ts';
import { stops } from './bind/stops.tsx';

const delays = [0, 2, 4, 6, 8, 10].map((millis): Option => [`${millis}ms`, `${millis} ms`]);

export const closeUp: CloseUp<Facts> = {
  program: 'handoff/last-spot.ts',
  subjects,
  read,
  stops,
  ground: 'scheduler',
  description:
    'A Pod fills part of a node in the scheduler’s list. It only appears in etcd when the API server has received its binding.',
  Controls: () => (
    <>
      <Slider setting="redisAfter" label="Delay redis" options={delays} />
      <Switch setting="fails" label="nginx’s binding fails" />
    </>
  ),
  Drawing,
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
