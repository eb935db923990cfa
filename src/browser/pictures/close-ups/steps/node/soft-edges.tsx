import { ease } from '../../../clock/motion.ts';
import { memo } from '../../../shapes/memo.tsx';
import { rounded } from '../../../shapes/projection.ts';

export type Bounds = readonly [left: number, top: number, right: number, bottom: number];

const RINGS = 16;
const RING_WIDTH = 3;
const OUTSIDE = 'M-600-400H1200V900H-600Z';

/**
 * Fades out earlier elements toward `bounds`, by covering them with rings in the background color. A mask or
 * gradient would need an id, and a page can have several copies of a drawing, some of them hidden.
 */
export const SoftEdges = memo<{ bounds: Bounds }>(({ bounds: [left, top, right, bottom] }) => {
  const edge = (ring: number): string => {
    const inset = ring * RING_WIDTH;
    return `M${left + inset} ${top + inset}H${right - inset}V${bottom - inset}H${left + inset}Z`;
  };
  return (
    <g data-tone="land" fill="var(--wash)" fill-rule="evenodd" shape-rendering="crispEdges">
      {Array.from({ length: RINGS }, (_, ring) => (
        <path
          key={ring}
          d={(ring === 0 ? OUTSIDE : edge(ring)) + edge(ring + 1)}
          fill-opacity={rounded(ease(1 - ring / RINGS), 2)}
        />
      ))}
    </g>
  );
});
