/** Draws a Pod's sandbox as a tray. */
import { ease } from '../clock/motion.ts';
import { Fade, Line } from './block.tsx';
import { memo } from './memo.tsx';
import { type Footprint, LEFT, lidOf, RIGHT, rimOf, wallOf } from './outline.ts';
import { facing, type Point } from './projection.ts';
import type { Tone } from './tone.ts';

export interface TrayArea {
  readonly at: Point;
  readonly width: number;
  readonly depth: number;
  readonly isRound?: boolean;
}

export const footprintOf = ({ width, depth, isRound }: TrayArea): Footprint => [
  width,
  depth,
  isRound ? width / 2 : Math.min(12, width / 5),
];

/** Draws the back or front half of a tray. Draw the tray's contents between the two halves. */
export const TrayHalf = memo<{ area: TrayArea; grown: number; isFront?: boolean; tone?: Tone }>(
  ({ area, grown, isFront, tone = 'runtime' }) => {
    const footprint = footprintOf(area);
    const height = Math.min(15, area.depth / 5) * ease(grown);
    const [from, to] = isFront ? [RIGHT, LEFT] : [LEFT, RIGHT + 4];
    return (
      <Fade to={grown}>
        <g data-tone={tone} transform={facing(area.at)}>
          {!isFront && <path d={lidOf(footprint, 0)} fill="var(--base-top)" />}
          <path
            d={wallOf(footprint, height, from, to)}
            fill="var(--base-front)"
            fill-opacity={isFront ? 0.8 : undefined}
          />
          <Line d={rimOf(footprint, height, from, to)} color="var(--solid)" width={1.6} />
        </g>
      </Fade>
    );
  },
);
