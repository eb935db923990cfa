/** Step 14: each plugin's points are bricks, and the node with the highest stack gets the Pod. */
import type { CloseUp } from '../close-up.ts';
import { type Option, Slider } from '../kit/controls.tsx';
import { Drawing } from './score/drawing.tsx';
import { type Facts, read } from './score/facts.ts';
import { stops } from './score/stops.tsx';

const weights = [1, 2, 3, 4].map((weight): Option => [weight, `×${weight}`]);
const favorites = ['none', 'node-1', 'node-2', 'node-3'].map((name): Option => [name, name]);

const taintedWins = ({ nodes, winner }: Facts): boolean =>
  nodes.some(({ name, isTainted }) => isTainted && name === winner);

const readersWeight = ({ plugins }: Facts): number =>
  plugins.reduce((sum, { isReaders, weight }) => sum + (isReaders ? weight : 0), 0);

/** How far the tainted node is behind, once the reader's plugin gives it points. */
function gapOf({ plugins, nodes }: Facts): number | undefined {
  const tainted = nodes.find(({ isTainted }) => isTainted);
  if (!tainted?.points.some((points, at) => points > 0 && plugins[at]?.isReaders)) return undefined;
  return Math.max(...nodes.map(({ total }) => total)) - tainted.total;
}

export const closeUp: CloseUp<Facts> = {
  program: 'steps/score.ts',
  subject: 'nginx',
  read,
  stops,
  ground: 'scheduler',
  description: 'Each plugin throws bricks onto the nodes. The Pod jumps onto the highest stack.',
  Controls: () => (
    <>
      <Slider setting="taintWeight" label="Taint" options={weights} />
      <Slider setting="roomWeight" label="Room" options={weights} />
      <Slider setting="yourWeight" label="Yours" options={weights} />
      <Slider setting="favorite" label="Favorite" options={favorites} />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Make node-3 win.',
      isMet: taintedWins,
      finding: 'Points can outweigh a soft taint.',
      hint: (facts) => (gapOf(facts) ? `It’s ${gapOf(facts)} points behind. Try another weight.` : undefined),
    },
    {
      text: 'Make node-3 win with Yours at ×2.',
      isMet: (facts) => taintedWins(facts) && readersWeight(facts) <= 2,
      finding: 'Lowering one weight raises the others’ share.',
      hint: (facts) => (gapOf(facts) ? `It’s ${gapOf(facts)} behind. Which bricks does it lack?` : undefined),
    },
  ],
};
