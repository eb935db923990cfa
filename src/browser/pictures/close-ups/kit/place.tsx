/**
 * Helpers for positions and paths in a drawing. A `way` is a polyline, and a `share` is a fraction from 0 to
 * 1.
 */
import type { ComponentChildren } from 'preact';
import { clamp, mix } from '../../clock/motion.ts';
import { rounded, type ScreenPoint } from '../../shapes/projection.ts';
import type { Tone } from '../../shapes/tone.ts';

export type Spot = ScreenPoint;

interface AtProps {
  readonly spot?: Spot;
  readonly scale?: number;
  /** The clockwise rotation, in degrees. */
  readonly turn?: number;
  readonly opacity?: number;
  readonly children: ComponentChildren;
}

/** Moves, rotates, scales and fades its children. Renders nothing if the scale or opacity is 0. */
export function At({
  spot = [0, 0],
  scale = 1,
  turn = 0,
  opacity = 1,
  children,
}: AtProps): ComponentChildren {
  if (scale <= 0 || opacity <= 0) return null;
  const transforms = [
    `translate(${rounded(spot[0])} ${rounded(spot[1])})`,
    turn === 0 ? '' : ` rotate(${rounded(turn)})`,
    scale === 1 ? '' : ` scale(${rounded(scale, 3)})`,
  ];
  return (
    <g transform={transforms.join('')} opacity={opacity < 1 ? rounded(opacity, 2) : undefined}>
      {children}
    </g>
  );
}

/** Divides a range into `count` equal slots, and returns the center of the slot at `index`. */
export const slot = (index: number, count: number, from: number, to: number): number =>
  mix(from, to, (index + 0.5) / count);

/**
 * Returns the point at a fraction of an arc between two points. The arc is a parabola that rises by `height`.
 */
export const pointOnArc = (from: Spot, to: Spot, share: number, height = 0): Spot => [
  mix(from[0], to[0], share),
  mix(from[1], to[1], share) - 4 * height * share * (1 - share),
];

/** Cuts a polyline off at a fraction of its length. */
function truncatePath(way: readonly Spot[], share: number): Spot[] {
  const segments = way.slice(1).map((to, index) => {
    const from = way[index] ?? to;
    return { from, to, length: Math.hypot(to[0] - from[0], to[1] - from[1]) };
  });
  let left = clamp(share) * segments.reduce((sum, { length }) => sum + length, 0);
  const part = way.slice(0, 1);
  for (const { from, to, length } of segments) {
    if (left < length) return [...part, pointOnArc(from, to, left / length)];
    part.push(to);
    left -= length;
  }
  return part;
}

/** Returns the point at a fraction of a polyline's length. */
export const pointAlong = (way: readonly Spot[], share: number): Spot =>
  truncatePath(way, share).at(-1) ?? [0, 0];

interface WireProps {
  readonly way: readonly Spot[];
  readonly tone?: Tone | undefined;
  /** The fraction of the line to draw, from its start. */
  readonly drawn?: number;
  readonly width?: number;
  /** Dashes the line, to show a path that's unused in this run. */
  readonly isDashed?: boolean | undefined;
  readonly isPale?: boolean | undefined;
  readonly hasArrow?: boolean;
}

const CORNER = 10;

/** Draws a polyline with rounded corners. */
export function Wire(props: WireProps): ComponentChildren {
  const { way, tone, drawn = 1, width = 2, isDashed, isPale, hasArrow } = props;
  const spots = truncatePath(way, drawn);
  const [end, before] = [spots.at(-1), spots.at(-2)];
  if (drawn <= 0 || !end || !before) return null;
  const near = (spot: Spot, other: Spot): string => {
    const distance = Math.hypot(other[0] - spot[0], other[1] - spot[1]);
    return formatPoint(pointOnArc(spot, other, Math.min(0.5, CORNER / (distance || 1))));
  };
  const bends = spots.map((spot, index) => {
    const [from, to] = [spots[index - 1], spots[index + 1]];
    return from && to ? `${near(spot, from)}Q${formatPoint(spot)} ${near(spot, to)}` : formatPoint(spot);
  });
  return (
    <g
      data-tone={tone}
      fill="none"
      stroke={isPale ? 'var(--mid)' : 'var(--solid)'}
      stroke-width={width}
      stroke-linecap="round"
      stroke-linejoin="round"
    >
      <path d={`M${bends.join('L')}`} stroke-dasharray={isDashed ? `${width} ${3 * width}` : undefined} />
      {hasArrow && (
        <At spot={end} turn={(Math.atan2(end[1] - before[1], end[0] - before[0]) * 180) / Math.PI}>
          <path d="M-6-5 0 0-6 5" />
        </At>
      )}
    </g>
  );
}

const formatPoint = ([x, y]: Spot): string => `${rounded(x)} ${rounded(y)}`;
