/** Step 13's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, optionsOf, Slider, Switch } from '../kit/controls.tsx';
import { countNodes, type Facts } from '../steps/filter/facts.ts';
import { shortNameOf } from '../steps/filter/stops.tsx';
import { closeUp as current } from '../steps/filter.tsx';

const disks = optionsOf('any', 'ssd', 'hdd');
const requests: readonly ControlOption[] = [
  ['0', '0'],
  ['500m', '0.5'],
  ['1', '1'],
  ['1500m', '1.5'],
  ['2', '2'],
  ['3', '3'],
];

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'handoff/rule-out.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Switch setting="isCordoned" label="Cordon node-1" />
      <Choice setting="disk" label="Disk" options={disks} />
      <Slider setting="cpu" label="CPU request" options={requests} />
    </>
  ),
  goals: [
    {
      text: 'Make each plugin stop one node.',
      isMet: (facts) =>
        new Set(facts.lanes.flatMap(({ stoppedBy }) => stoppedBy ?? [])).size === countNodes(facts),
      finding: 'Only a node’s first “no” is reported.',
      hint({ plugins, lanes }) {
        const stoppedAt = (name: string): number =>
          lanes.filter(({ stoppedBy }) => stoppedBy === name).length;
        const crowded = plugins.find(({ name }) => stoppedAt(name) > 1);
        if (crowded) return `${stoppedAt(crowded.name)} stop at ${shortNameOf(crowded)}. Catch one earlier.`;
        const [passing, ...others] = lanes.filter(({ result }) => result === 'passes');
        return passing && others.length === 0
          ? `${passing.name} gets through. What does it lack?`
          : undefined;
      },
    },
  ],
};
