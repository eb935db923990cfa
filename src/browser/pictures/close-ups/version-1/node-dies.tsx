/** Step 28's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, optionsOf, Slider } from '../kit/controls.tsx';
import {
  type Facts,
  failedNodes,
  formatMinutesAndSeconds,
  lastSnapshotOf,
} from '../steps/node-dies/facts.ts';
import { closeUp as current } from '../steps/node-dies.tsx';

const failures = optionsOf('power', 'network', 'kubelet');
const outages: readonly ControlOption[] = [
  ...[30, 120, 240, 380].map((seconds): ControlOption => [seconds, formatMinutesAndSeconds(seconds * 1000)]),
  [3600, '1 hour'],
];

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'life/lose-a-node.ts',
  settings: undefined,
  subjects: failedNodes,
  Controls: () => (
    <>
      <Choice setting="failure" label="node-1 loses" options={failures} />
      <Slider setting="downSeconds" label="for" options={outages} />
    </>
  ),
  goals: [
    {
      text: 'Run three copies, but only briefly.',
      isMet: (facts) => hasExtra(facts) && lastSnapshotOf(facts).running === facts.wanted,
      finding: 'Only its own kubelet stops an evicted Pod.',
      hint(facts) {
        if (hasExtra(facts)) return 'Three run for good. Who could stop one?';
        if (facts.backAt === undefined) return undefined;
        return facts.evictedAt === undefined
          ? 'It came back before there was a third Pod.'
          : 'The old copy died with its machine.';
      },
    },
  ],
};

const hasExtra = ({ snapshots, wanted }: Facts): boolean => snapshots.some(({ running }) => running > wanted);
