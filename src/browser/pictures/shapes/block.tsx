/** The basic 3D shapes of all pictures. They get their color from the nearest ancestor with `data-tone`. */
import type { ComponentChildren } from 'preact';
import { memo } from './memo.tsx';
import { type Footprint, lidOf, RIGHT, silhouetteOf, wallOf } from './outline.ts';
import { type Point, rounded, shifted } from './projection.ts';

/**
 * A block's palette: `body` for a machine or program, `base` for what that stands on, `land` for the ground.
 */
export type Material = 'body' | 'base' | 'land';

interface BlockProps {
  /** The corner with the lowest coordinates. `u` and `v` run along the ground, and `z` points up. */
  readonly at: Point;
  readonly size: readonly [width: number, depth: number, height: number];
  readonly radius?: number;
  readonly material?: Material;
}

/**
 * Draws a box with rounded corners. Its position is baked into its paths, because transforms cost time in
 * every frame. To animate a block, wrap it in a transformed group.
 */
export const Block = memo<BlockProps>(
  ({ at, size: [width, depth, height], radius = 5, material = 'body' }) => {
    const footprint: Footprint = [width, depth, radius, at];
    // Approximate a gradient around the nearest corner with overlapping translucent bands.
    const bands = radius > 25 ? 6 : radius > 6 ? 3 : 1;
    return (
      <g>
        <path d={silhouetteOf(footprint, height)} fill={`var(--${material}-left)`} />
        {Array.from({ length: bands }, (_, band) => (
          <path
            key={band}
            d={wallOf(footprint, height, RIGHT, 2 - (band + 0.5) / bands)}
            fill={`var(--${material}-front)`}
            fill-opacity={band < bands - 1 ? rounded(1 / (bands - band), 2) : undefined}
          />
        ))}
        <path
          d={lidOf(footprint, height)}
          fill={`var(--${material}-top)`}
          stroke="var(--glint)"
          stroke-width=".8"
        />
      </g>
    );
  },
);

/** A cylinder that stands on `at`. */
export function Drum({
  at,
  radius,
  height,
}: {
  at: Point;
  radius: number;
  height: number;
}): ComponentChildren {
  return <Block at={shifted(at, -radius, -radius)} size={[2 * radius, 2 * radius, height]} radius={radius} />;
}

/** The shadow of a block with this footprint. */
export function Shadow(props: { at: Point; of: Footprint; length: number }): ComponentChildren {
  const [width, depth, radius] = props.of;
  const d = lidOf([width + props.length, depth + 3, radius, shifted(props.at, -props.length, 0)], 0);
  return <path d={d} fill="var(--shadow)" />;
}

interface LineProps {
  readonly d: string;
  readonly color: string;
  readonly width: number;
  readonly dashes?: string | undefined;
  readonly transform?: string;
}

export function Line({ d, color, width, dashes, transform }: LineProps): ComponentChildren {
  // An empty `d` would be serialized without a value, which is invalid in an SVG file.
  if (!d) return null;
  return (
    <path
      d={d}
      fill="none"
      stroke={color}
      stroke-width={width}
      stroke-dasharray={dashes}
      stroke-linecap="round"
      stroke-linejoin="round"
      transform={transform}
    />
  );
}

/** A path made of one piece for each index, such as the slits of a vent. */
export const repeatPath = (count: number, piece: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => piece(index)).join('');

/** Shows its children with an opacity, and leaves them out at 0. */
export function Fade({ to, children }: { to: number; children: ComponentChildren }): ComponentChildren {
  return to > 0 && <g opacity={to < 1 ? rounded(to, 2) : undefined}>{children}</g>;
}
