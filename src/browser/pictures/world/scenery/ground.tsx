/** Draws the ground under the cluster, and the overlay (veil) that fades the parts that aren't in focus. */
import { Block } from '../../shapes/block.tsx';
import { memo } from '../../shapes/memo.tsx';
import { type Footprint, LEFT, lidOf, silhouetteOf, wallOf } from '../../shapes/outline.ts';
import { facing, type Point } from '../../shapes/projection.ts';
import type { WorldLayout } from '../layout.ts';

export const LAND_HEIGHT = 24;
export const LAND_CORNER: Point = [-88, -454, -LAND_HEIGHT];
/** The veil's opacity. */
const FADE = 0.7;

export const landOf = ([u, v]: WorldLayout['end']): Footprint => [
  u - LAND_CORNER[0],
  v - LAND_CORNER[1],
  140,
];

export const Land = memo<Pick<WorldLayout, 'end'>>(({ end }) => {
  const [width, depth, radius] = landOf(end);
  return <Block material="land" at={LAND_CORNER} size={[width, depth, LAND_HEIGHT]} radius={radius} />;
});

/**
 * Fades everything drawn before it, with a translucent copy of the background. Lowering the shapes' own
 * opacity would make them see-through.
 */
export const Veil = memo<Pick<WorldLayout, 'end'>>(({ end }) => {
  const land = landOf(end);
  return (
    <g transform={facing(LAND_CORNER)} fill-opacity={FADE}>
      <path
        d={`M-900-1200H2400V1400H-900Z${silhouetteOf(land, LAND_HEIGHT)}`}
        fill="var(--paper)"
        fill-rule="evenodd"
      />
      <path d={wallOf(land, LAND_HEIGHT, 1.5, LEFT)} fill="var(--land-left)" />
      <path d={wallOf(land, LAND_HEIGHT, undefined, 1.5)} fill="var(--land-front)" />
      <path d={lidOf(land, LAND_HEIGHT)} fill="var(--land-top)" />
    </g>
  );
});
