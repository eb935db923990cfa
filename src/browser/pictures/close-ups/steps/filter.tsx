/** Step 13: each Filter plugin checks the nodes that are left, and a node is out at the first no. */

import { formatList } from '../../../../explain/words.ts';
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, Slider, Switch } from '../kit/controls.tsx';
import { Drawing } from './filter/drawing.tsx';
import { countNodes, type Facts, read } from './filter/facts.ts';
import { settings } from './filter/settings.ts';
import { findStopEvents } from './filter/stop-events.ts';
import { stops } from './filter/stops.tsx';
import { table } from './filter/table.ts';
import { withBusyDay } from './scheduling/day/with-busy-day.tsx';

const disks = ['', 'ssd'].map((disk): ControlOption => [disk, disk || 'any']);
const requests: readonly ControlOption[] = [
  ['0', '0'],
  ['500m', '0.5'],
  ['1', '1'],
  ['1500m', '1.5'],
  ['2', '2'],
  ['3', '3'],
];

const passes = (node: string, { lanes }: Facts): boolean =>
  lanes.some(({ name, result }) => name === node && result === 'passes');
const isOnlyNode3 = (facts: Facts): boolean => passes('node-3', facts) && countNodes(facts, 'passes') === 1;
/** Whether a node was ruled out for its disk label, by a nodeSelector or an affinity. */
const asksForDisk = ({ selects, lanes }: Facts): boolean =>
  selects.includes('disk') ||
  lanes.some(({ stoppedBy, traits }) => stoppedBy === 'NodeAffinity' && /ssd|hdd/.test(traits.labels ?? ''));

const onePod: CloseUp<Facts> = {
  program: 'steps/filter.ts',
  subject: 'nginx',
  settings,
  read,
  stops,
  findStopEvents,
  ground: 'scheduler',
  description:
    'A checklist has a column for each node and a row for each plugin. A node is out at its first cross.',
  table,
  Controls: () => (
    <>
      <Switch setting="isCordoned" label="Cordon node-1" />
      <Choice setting="disk" label="Pod’s disk" options={disks} />
      <Slider setting="cpu" label="Pod’s CPUs" options={requests} />
    </>
  ),
  Drawing,
  isWarmUpDone: ({ ruledOut }) => ruledOut?.join() === 'node-3',
  goals: [
    {
      text: 'Rule out every node but node-3, without a nodeSelector for a disk.',
      idea: 'Your plugin can read `node.name` and `node.labels`.',
      isMet: (facts) => !facts.day && isOnlyNode3(facts) && !asksForDisk(facts),
      finding: 'Only node-3 passes every filter, so it gets nginx without any scoring.',
      hint(facts) {
        if (facts.day || facts.unscheduled || facts.failure) return undefined;
        if (asksForDisk(facts)) return 'The Pod asks for a disk. Take that out, and find another way.';
        if (!passes('node-3', facts)) return 'node-3 is out, but it has to get a yes from every filter.';
        const others = ['node-1', 'node-2'].filter((node) => passes(node, facts));
        if (others.length === 2 && !facts.ruledOut) return undefined;
        return others.join() === 'node-1'
          ? 'node-1 still passes. It has no disk label at all.'
          : `No filter says no to ${formatList(others, 'or')} yet.`;
      },
    },
  ],
};

const noPod: Facts = { pod: '', selects: '', requestMillis: 0, plugins: [], lanes: [] };
export const closeUp = withBusyDay('filter', noPod, onePod);
