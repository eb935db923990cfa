/** Step 13: the nodes fall through a stack of Filter plugins, and each stays on the first one that says no. */
import type { CloseUp } from '../close-up.ts';
import { BusyDaySwitch, Choice, type Option, Slider, Switch, useSettings } from '../kit/controls.tsx';
import { Drawing } from './filter/drawing.tsx';
import { countNodes, type Facts, read } from './filter/facts.ts';
import { stops } from './filter/stops.tsx';
import { withBusyDay } from './scheduling/day/with-busy-day.tsx';
import { dayGoal } from './scheduling/day/words.tsx';

const disks = ['', 'ssd', 'hdd'].map((disk): Option => [disk, disk || 'any']);
const requests: readonly Option[] = [
  ['0', '0'],
  ['500m', '0.5'],
  ['1', '1'],
  ['1500m', '1.5'],
  ['2', '2'],
  ['3', '3'],
];

const onePod: CloseUp<Facts> = {
  program: 'steps/filter.ts',
  subject: 'nginx',
  read,
  stops,
  ground: 'scheduler',
  description:
    'Each plugin is a shelf with a trapdoor for each node. A node falls until a trapdoor stays shut.',
  Controls: () => (
    <>
      <BusyDaySwitch />
      {!useSettings()['busyDay'] && (
        <>
          <Switch setting="isCordoned" label="Cordon node-1" />
          <Choice setting="disk" label="Disk" options={disks} />
          <Slider setting="cpu" label="CPUs" options={requests} />
        </>
      )}
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Get nginx onto node-2 with one change.',
      isMet: (facts) =>
        fateOf('node-2', facts) === 'passes' &&
        fateOf('node-1', facts) === 'NodeUnschedulable' &&
        facts.selects === 'ssd',
      finding: 'node-2 passes every filter now.',
      hint(facts) {
        if (facts.day) return undefined;
        if (fateOf('node-2', facts) === 'passes') return 'That’s more than one change.';
        if (fateOf('node-1', facts) === 'NodeAffinity') return 'node-1’s first reason hid another one.';
        return countNodes(facts, 'passes') > 0 ? 'That’s another node. What stops node-2?' : undefined;
      },
    },
    dayGoal('On a busy day, fit every Pod and survive losing a zone.', 0),
  ],
};

const noPod: Facts = { pod: '', selects: '', requestMillis: 0, plugins: [], lanes: [] };
export const closeUp = withBusyDay('filter', noPod, onePod);

/** The plugin that stopped a node, or else its result. */
function fateOf(node: string, { lanes }: Facts): string | undefined {
  const lane = lanes.find(({ name }) => name === node);
  return lane?.stoppedBy ?? lane?.result;
}
