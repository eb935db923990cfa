/** Step 28: what the API server believes about a silent node, above what the machines really do. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type Option, Slider } from '../kit/controls.tsx';
import { Drawing } from './node-dies/drawing.tsx';
import { clock, type Facts, failedNodes, lastIn, read } from './node-dies/facts.ts';
import { stops } from './node-dies/stops.tsx';

const failures: readonly Option[] = [
  ['power', 'power'],
  ['network', 'network'],
  ['kubelet', 'kubelet'],
];
const outages: readonly Option[] = [
  ...[30, 120, 240, 380].map((seconds): Option => [seconds, clock(seconds * 1000)]),
  [3600, '1 hour'],
];

export const closeUp: CloseUp<Facts> = {
  program: 'steps/node-dies.ts',
  subject: 'node-1',
  subjects: failedNodes,
  read,
  stops,
  ground: 'quiet',
  description:
    'Two machines send heartbeats up to the API server’s records. One machine goes silent, and a stopwatch shows how long the control plane waits.',
  Controls: () => (
    <>
      <Choice setting="failure" label="node-1 loses" options={failures} />
      <Slider setting="downSeconds" label="for" options={outages} />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Get NotReady, but no replacement.',
      isMet: ({ taintedAt, evictedAt, backAt }) =>
        taintedAt !== undefined && evictedAt === undefined && backAt !== undefined,
      finding: 'The node came back before any eviction.',
      hint({ taintedAt, backAt }) {
        if (backAt === undefined) return undefined;
        return taintedAt === undefined ? 'It came back before it was missed.' : 'It came back too late.';
      },
    },
    {
      text: 'Run three Pods, but only briefly.',
      isMet: (facts) =>
        facts.evictedAt !== undefined && hasExtra(facts) && lastIn(facts).running === facts.wanted,
      finding: ({ snapshots }) =>
        snapshots.some(({ nodes }) => nodes[0].failure === 'power')
          ? 'The evicted Pod died with its machine.'
          : 'Only its own kubelet stops an evicted Pod.',
      hint(facts) {
        if (hasExtra(facts)) return 'Three run for good. Who could stop one?';
        if (facts.backAt === undefined) return undefined;
        return facts.evictedAt === undefined
          ? 'It came back before there was a third Pod.'
          : 'The old Pod died with its machine.';
      },
    },
  ],
};

const hasExtra = ({ snapshots, wanted }: Facts): boolean => snapshots.some(({ running }) => running > wanted);
