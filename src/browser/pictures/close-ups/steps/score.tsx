/** Step 14: each plugin's points are bricks, and the node with the highest stack gets the Pod. */

import { formatCount } from '../../../../explain/wording/format-count.ts';
import type { CloseUp } from '../close-up.ts';
import { type ControlOption, optionsOf, Slider } from '../kit/controls.tsx';
import { withBusyDay } from './scheduling/day/with-busy-day.tsx';
import { describeSkippedScheduling } from './scheduling/skipped.ts';
import { Drawing } from './score/drawing.tsx';
import { type Facts, read } from './score/facts.ts';
import { settings } from './score/settings.ts';
import { findStopEvents } from './score/stop-events.ts';
import { stopNameOf, stops } from './score/stops.tsx';

export const weights = [1, 2, 3, 4].map((weight): ControlOption => [weight, `×${weight}`]);
const favorites = optionsOf('none', 'node-1', 'node-2', 'node-3');

const taintedWins = ({ nodes, winner }: Facts): boolean =>
  nodes.some(({ name, isTainted }) => isTainted && name === winner);

/** Returns how many points the tainted node trails by, or undefined if the reader's plugin gave it none. */
function taintedNodeDeficit({ plugins, nodes }: Facts): number | undefined {
  const tainted = nodes.find(({ isTainted }) => isTainted);
  if (!tainted?.points.some((points, at) => points > 0 && plugins[at]?.isReaders)) return undefined;
  return Math.max(...nodes.map(({ total }) => total)) - tainted.total;
}

const onePod: CloseUp<Facts> = {
  program: 'steps/score.ts',
  subject: 'nginx',
  settings,
  read,
  stops,
  findStopEvents,
  showsFailure: ({ failure }) => failure?.plugin !== undefined,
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
  Controls: () => (
    <>
      <Slider setting="yourWeight" label="Yours" options={weights} />
      <Slider setting="taintWeight" label="Taint" options={weights} />
      <Slider setting="favorite" label="Favorite" options={favorites} />
    </>
  ),
  Drawing,
  isWarmUpDone: ({ winner, effect }) => winner === 'node-2' && effect?.kind === 'decided',
  goals: [
    {
      text: 'Make node-3 win, despite its soft taint.',
      isMet: (facts) => facts.winner === 'node-3' && taintedWins(facts),
      finding: ({ winner }) => `${winner} wins despite its soft taint.`,
      hint: (facts) =>
        taintedNodeDeficit(facts)
          ? `It’s ${formatCount(taintedNodeDeficit(facts) ?? 0, 'point')} behind. Try another weight.`
          : undefined,
    },
  ],
};

export const closeUp = withBusyDay('score', { pod: '', plugins: [], nodes: [], moreNodes: 0 }, onePod);
