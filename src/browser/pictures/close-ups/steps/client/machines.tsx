/** Shapes for the client's side in steps 1 to 4: a laptop, a road for requests, and a terminal. */
import type { ComponentChildren } from 'preact';
import { Line, repeatPath } from '../../../shapes/block.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import { Box } from '../../kit/basic-shapes.tsx';
import { At } from '../../kit/place.tsx';

const SCREEN = '#121a2a';
export const ON_SCREEN = '#e8ecf5';

/** The line colors for the `Document` icon of a new Pod, whose fields all come from kubectl. */
export const NEW_POD = ['kubectl', 'kubectl', 'kubectl', 'kubectl', 'kubectl'] as const;

/** Draws the reader's laptop, 96 units wide and 66 high, with its base at the origin. */
export const Laptop = (): ComponentChildren => (
  <g data-tone="kubectl">
    <ellipse rx="50" ry="5" fill="var(--shadow)" />
    <rect x="-40" y="-66" width="80" height="58" rx="6" fill="var(--body-front)" />
    <rect x="-35" y="-61" width="70" height="47" rx="3" fill={SCREEN} />
    <Line d="M-26-50l8 6-8 6M-12-37h13" color={ON_SCREEN} width={2.5} />
    <path d="M-48-9H48V-5Q48 0 42 0H-42Q-48 0-48-5Z" fill="var(--body-top)" />
  </g>
);

interface RoadProps {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly tone?: Tone;
}

/** A lane for requests or replies, with arrows that point to its end. */
export function Road({ from, to, y, tone = 'kubectl' }: RoadProps): ComponentChildren {
  const [start, length] = [Math.round(from), Math.round(to - from)];
  const sign = Math.sign(length);
  const arrows = repeatPath(
    Math.floor(Math.abs(length) / 40),
    (arrow) => `M${start + sign * (30 + 40 * arrow)} ${y - 5}l${5 * sign} 5 ${-5 * sign} 5`,
  );
  return (
    <g data-tone={tone}>
      <Line d={`M${start} ${y}h${length}`} color="var(--mid)" width={22} />
      <Line d={arrows} color="var(--paper)" width={2} />
    </g>
  );
}

/** A terminal's window. Its top left corner is the origin. */
export const Terminal = ({ width, height }: { width: number; height: number }): ComponentChildren => (
  <At spot={[width / 2, height / 2]}>
    <Box tone="kubectl" width={width} height={height} radius={8} fill={SCREEN} stroke="var(--mid)" />
  </At>
);
