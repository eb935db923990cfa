/** Step 14: each plugin's points are bricks, and the node with the highest stack gets the Pod. */

import { formatCount } from '../../../../explain/wording/format-count.ts';
import type { CloseUp } from '../close-up.ts';
import { Choice, optionsOf } from '../kit/controls.tsx';
import { withBusyDay } from './scheduling/day/with-busy-day.tsx';
import { describeSkippedScheduling } from './scheduling/skipped.ts';
import { sumOf } from './score/bricks.ts';
import { Drawing } from './score/drawing.tsx';
import { type Facts, read, type ScoredNode } from './score/facts.ts';
import { settings } from './score/settings.ts';
import { findStopEvents } from './score/stop-events.ts';
import { stopNameOf, stops } from './score/stops.tsx';

const favorites = optionsOf('none', 'node-1', 'node-2', 'node-3');

const taintedWins = ({ nodes, winner }: Facts): boolean =>
  nodes.some(({ name, isTainted }) => isTainted && name === winner);

/** Says why node-3 lost. A higher weight only helps if the reader's plugin prefers it to every other node. */
function describeLoss({ plugins, nodes, winner, effect, failure }: Facts): string | undefined {
  if (failure?.message.includes('invalid score'))
    return 'The scheduler’s error means that a plugin can only give a node 0 to 100 points.';
  const target = nodes.find(({ name }) => name === 'node-3');
  if (!effect || !target || winner === target.name) return undefined;
  const yours = ({ points }: ScoredNode): number => sumOf(points.filter((_, at) => plugins[at]?.isReaders));
  const rival = nodes.find((node) => node !== target && yours(node) >= yours(target));
  if (rival) return `Your plugin has to give node-3 more points than it gives ${rival.name}.`;
  const behind = Math.max(...nodes.map(({ total }) => total)) - target.total;
  const gap = behind > 0 ? `is ${formatCount(behind, 'point')} behind` : 'only ties';
  return `node-3 ${gap}. How can your plugin’s points count for more?`;
}

const onePod: CloseUp<Facts> = {
  program: 'steps/score.ts',
  subject: 'nginx',
  settings,
  read,
  stops,
  findStopEvents,
  skipped: describeSkippedScheduling,
  ground: 'scheduler',
  description: 'Each plugin throws bricks onto the nodes. The Pod jumps onto the highest stack.',
  table: ({ plugins, nodes, winner }) => [
    ['Node', 'Total', ...plugins.map((plugin) => `${stopNameOf(plugin)}, weight ${plugin.weight}`)],
    ...nodes.map(({ name, total, points }) => [
      name === winner ? `${name}, the winner` : name,
      total,
      ...points,
    ]),
  ],
  Controls: () => <Choice setting="favorite" label="Favorite" options={favorites} />,
  Drawing,
  isWarmUpDone: ({ winner, effect }) => winner === 'node-2' && effect?.kind === 'decided',
  goals: [
    {
      text: 'Make node-3 win, despite its soft taint.',
      isMet: (facts) => facts.winner === 'node-3' && taintedWins(facts),
      needsCode: true,
      finding: 'A soft taint can’t keep a Pod away. It’s only a vote against the node.',
      hint: describeLoss,
    },
  ],
};

export const closeUp = withBusyDay('score', { pod: '', plugins: [], nodes: [], moreNodes: 0 }, onePod);
