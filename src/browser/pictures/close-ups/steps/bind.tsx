/** Step 15: one node, in the scheduler's own list and in etcd. The list is ahead while the binding travels. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type Option, Slider, Switch } from '../kit/controls.tsx';
import { Drawing } from './bind/drawing.tsx';
import { type Attempt, type Facts, read, rivalOf, subjects } from './bind/facts.ts';
import { stops } from './bind/stops.tsx';

const requests: readonly Option[] = [
  ['500m', '0.5'],
  ['600m', '0.6'],
];
const delays = [0, 2, 4, 6, 8, 10].map((millis): Option => [`${millis}ms`, `${millis} ms`]);

export const closeUp: CloseUp<Facts> = {
  program: 'steps/bind.ts',
  subject: 'nginx',
  subjects,
  read,
  stops,
  ground: 'scheduler',
  description:
    'A Pod fills part of a node in the scheduler’s list. It only appears in etcd when the API server has received its binding.',
  Controls: () => (
    <>
      <Choice setting="cpu" label="CPU" options={requests} />
      <Switch setting="fails" label="nginx’s binding fails" />
      <Slider setting="redisAfter" label="Delay redis" options={delays} />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Give redis the node instead of nginx.',
      isMet: (facts) => facts.attempts.some((attempt) => takesSpot(attempt, facts)),
      finding: 'A failed attempt frees the CPU.',
      hint,
    },
    {
      text: 'Let redis win on its first try.',
      isMet: (facts) => takesSpot(rivalOf(facts), facts),
      finding: 'The CPU was free again when redis came.',
      hint,
    },
  ],
};

/** Another Pod gets the node, which only has room for one of the two. */
function takesSpot(attempt: Attempt | undefined, { attempts: [first], node, cpuMillis }: Facts): boolean {
  return (
    attempt?.storedNode === node &&
    ![first.pod, 'nginx'].includes(attempt.pod) &&
    first.stored === undefined &&
    first.cpuMillis + attempt.cpuMillis > cpuMillis
  );
}

function hint(facts: Facts): string | undefined {
  const [first] = facts.attempts;
  const rival = rivalOf(facts);
  if (!rival) return undefined;
  if (rival.node !== undefined) return 'Now there’s room for both.';
  if (first.forgotten !== undefined) return `The list still had ${first.pod} when ${rival.pod} came.`;
  return rival.created > first.created + 1
    ? `Waiting isn’t enough: ${first.pod} keeps its reservation.`
    : undefined;
}
