/**
 * Draws the control loop as an ellipse. Its right half is a pipe for the watch, and its left half is a road
 * for writes.
 */
import type { ComponentChildren } from 'preact';
import { mix } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { At, pointAlong, type Spot } from '../../kit/place.tsx';

const MIDDLE_Y = 190;
const RADIUS_Y = 110;
/**
 * The start and end angles of each half, clockwise from the right. The ends are hidden behind the API server
 * and the controller.
 */
const PIPE = [-0.26 * Math.PI, 0.5 * Math.PI] as const;
const ROAD = [0.5 * Math.PI, 1.26 * Math.PI] as const;
const POINTS = 32;
const ARROWS = [0.22, 0.38, 0.54, 0.7, 0.86];

export interface Ways {
  readonly pipe: readonly Spot[];
  readonly road: readonly Spot[];
}

export function waysOf(width: number): Ways {
  const radius = Math.min(width / 2 - 24, 216);
  const arc = ([from, to]: readonly [number, number]): Spot[] =>
    Array.from({ length: POINTS + 1 }, (_, point) => {
      const angle = mix(from, to, point / POINTS);
      return [width / 2 + radius * Math.cos(angle), MIDDLE_Y + RADIUS_Y * Math.sin(angle)];
    });
  return { pipe: arc(PIPE), road: arc(ROAD) };
}

const pathOf = (way: readonly Spot[]): string =>
  `M${way.map(([x, y]) => `${rounded(x)} ${rounded(y)}`).join(' ')}`;

export const Loop = ({ pipe, road, tone }: Ways & { tone: Tone }): ComponentChildren => (
  <>
    <g data-tone={tone}>
      <Line d={pathOf(road)} color="var(--mid)" width={30} />
      <Line d={pathOf(road)} color="var(--tint)" width={27} />
      <Arrows way={road} />
    </g>
    <g data-tone="server">
      <Line d={pathOf(pipe)} color="var(--shadow)" width={18} transform="translate(-3 7)" />
      <Line d={pathOf(pipe)} color="var(--solid)" width={20} />
      <Line d={pathOf(pipe)} color="var(--tint)" width={15} transform="translate(0 -1)" />
      <Arrows way={pipe} />
    </g>
  </>
);

function Arrows({ way }: { way: readonly Spot[] }): ComponentChildren {
  return ARROWS.map((share) => {
    const [from, to] = [pointAlong(way, share), pointAlong(way, share + 0.01)];
    return (
      <At key={share} spot={from} turn={(Math.atan2(to[1] - from[1], to[0] - from[0]) * 180) / Math.PI}>
        <Line d="M-3-5 3 0-3 5" color="var(--solid)" width={2.5} />
      </At>
    );
  });
}
