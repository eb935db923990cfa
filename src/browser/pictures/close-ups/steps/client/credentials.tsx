/** Shapes for drawing certificates. Each is centered on the origin. */
import type { ComponentChildren } from 'preact';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { Box } from '../../kit/basic-shapes.tsx';
import { At } from '../../kit/place.tsx';

const pointsOnCircle = (count: number, radiusOf: (index: number) => number): string[] =>
  Array.from({ length: count }, (_, index) => {
    const angle = (2 * Math.PI * index) / count;
    return [Math.sin(angle), -Math.cos(angle)].map((part) => rounded(part * radiusOf(index))).join(' ');
  });

const RIM = `M${pointsOnCircle(36, (index) => (index % 2 ? 20 : 23)).join('L')}Z`;
const SPOKES = pointsOnCircle(7, () => 15).map((end) => `M0 0L${end}`);
const WHEEL = `M0-10A10 10 0 1 1-.1-10${SPOKES.join('')}`;
const SCRAWL = 'M-12 6C-6-18 0-10-4 2S6-10 5 0S10 4 13-3';

/**
 * Draws a signature as a seal, 46 units wide. The cluster CA's seal shows a wheel, and any other shows a
 * scrawl.
 */
export const Seal = ({ isGenuine }: { isGenuine: boolean }): ComponentChildren => (
  <g data-tone={isGenuine ? 'server' : 'bad'}>
    <path d={RIM} fill="var(--pen)" />
    <Line d={isGenuine ? WHEEL : SCRAWL} color="#fff" width={2.5} />
  </g>
);

/** A certificate's paper, with an ornamental border in its owner's color. */
export function Parchment(props: { width: number; height: number; tone: Tone }): ComponentChildren {
  const { width, height, tone } = props;
  return (
    <g data-tone={tone}>
      <At spot={[-3, 3]}>
        <Box width={width} height={height} radius={4} fill="var(--shadow)" />
      </At>
      <Box width={width} height={height} radius={4} fill="var(--card)" stroke="var(--solid)" />
      <Line
        d={`M${6 - width / 2} ${6 - height / 2}h${width - 12}v${height - 12}h${12 - width}Z`}
        color="var(--mid)"
        width={3.5}
        dashes="0 6"
      />
    </g>
  );
}
