/**
 * Step 15: the scheduler's choice reaches the node through the API server. Until the Binding is stored, the
 * scheduler's cache is ahead of etcd.
 */

import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, Switch } from '../kit/controls.tsx';
import { Drawing } from './bind/drawing.tsx';
import { type Attempt, type Facts, read, rivalOf } from './bind/facts.ts';
import { settings } from './bind/settings.ts';
import { findStopEvents } from './bind/stop-events.ts';
import { stops } from './bind/stops.tsx';
import { formatCpus } from './scheduling/cpu.ts';
import { describeSkippedScheduling } from './scheduling/skipped.ts';

const requests: readonly ControlOption[] = [
  ['', 'none'],
  ['1200m', '1.2'],
];
const delays: readonly ControlOption[] = [
  ['', 'no'],
  ['0ms', 'at once'],
  ['8ms', 'a bit later'],
];

export const closeUp: CloseUp<Facts> = {
  program: 'steps/bind.ts',
  settings,
  subject: 'nginx',
  read,
  stops,
  findStopEvents,
  skipped: describeSkippedScheduling,
  ground: 'scheduler',
  description:
    'The scheduler adds the Pod to a node in its own list. Then a binding travels to the API server, which fills in the stored Pod’s nodeName. A watch carries the Pod on to the node. The scheduler has no connection to the node.',
  table: ({ listed, attempts }) => [
    ['Node', 'Free before', 'Picked for'],
    ...listed.map(({ name, cpuMillis, takenMillis }) => [
      name,
      formatCpus(Math.max(0, cpuMillis - takenMillis)),
      attempts.flatMap(({ pod, node }) => (node === name ? pod : [])).join(', ') || 'no Pod',
    ]),
  ],
  Controls: () => (
    <>
      <Choice setting="cpu" label="nginx’s CPU" options={requests} />
      <Switch setting="fails" label="binding fails" />
      <Choice setting="redisAfter" label="create redis" options={delays} />
    </>
  ),
  Drawing,
  isWarmUpDone: ({ attempts }) =>
    attempts.some(
      ({ node, storedNode, isNodeMissing }) => !!storedNode && storedNode !== node && !isNodeMissing,
    ),
  goals: [
    {
      text: 'Create both Pods with 1.2 CPUs, and make redis end up with the room that nginx reserved.',
      isMet: (facts) => facts.attempts.some((attempt) => takesSpot(attempt, facts)),
      finding: 'A failed attempt frees the CPU.',
      hint,
    },
    {
      text: 'Make redis get that room on its first try, without being turned away.',
      isMet: (facts) => takesSpot(rivalOf(facts), facts),
      finding: 'The CPU was free again when redis came.',
      hint,
    },
  ],
};

/** Whether this attempt's Pod took the first Pod's place, on a node that only has room for one of them. */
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
  if (first.cpuMillis + rival.cpuMillis <= facts.cpuMillis)
    return 'There’s room for both, so they don’t compete.';
  if (rival.node !== undefined) return undefined;
  if (first.forgotten !== undefined) return `The list still had ${first.pod} when ${rival.pod} came.`;
  return rival.created > first.created + 1
    ? `Waiting isn’t enough: ${first.pod} keeps its reservation.`
    : undefined;
}
