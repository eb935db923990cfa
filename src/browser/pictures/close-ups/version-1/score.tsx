/** Step 14's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { type ControlOption, Slider } from '../kit/controls.tsx';
import type { Facts } from '../steps/score/facts.ts';
import { closeUp as current } from '../steps/score.tsx';

const weights = (...values: readonly number[]): ControlOption[] =>
  values.map((weight) => [weight, weight === 0 ? 'off' : `×${weight}`]);

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'handoff/scores.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Slider setting="taintWeight" label="Taint" options={weights(1, 2, 3, 4)} />
      <Slider setting="fitWeight" label="Room" options={weights(1, 2, 3, 4)} />
      <Slider setting="favoriteWeight" label="Your plugin" options={weights(0, 1, 2)} />
    </>
  ),
  goals: [
    {
      text: 'Make node-3 win.',
      isMet: ({ winner }) => winner === 'node-3',
      finding: 'Points can outweigh a soft taint.',
      hint({ plugins, nodes }) {
        const [best, tainted] = [
          Math.max(...nodes.map(({ total }) => total)),
          nodes.find(({ isTainted }) => isTainted),
        ];
        if (!tainted || !plugins.some(({ isReaders }) => isReaders)) return undefined;
        return `It’s ${best - tainted.total} behind. Which bricks does it lack?`;
      },
    },
  ],
};
