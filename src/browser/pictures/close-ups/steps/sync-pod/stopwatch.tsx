/** A stopwatch whose hand leaves a slice for each phase. Its middle is the origin. */
import type { ComponentChildren } from 'preact';
import { Line, repeated } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { At, type Spot } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box } from '../../kit/things.tsx';
import { timeOf } from './stops.tsx';

export const RADIUS = 104;
const SLICE_RADIUS = RADIUS - 12;
/** In turns: a slice that has room for a level label, and one that has room for any. */
const [WIDE_SLICE, THINNEST_SLICE] = [0.2, 0.03];

export interface Slice {
  /** In turns of the hand. */
  readonly from: number;
  readonly to: number;
  readonly tone: Tone;
  readonly color: string;
  readonly label: string;
}

export const onDial = (turns: number, radius: number): Spot => [
  rounded(radius * Math.sin(2 * Math.PI * turns)),
  rounded(-radius * Math.cos(2 * Math.PI * turns)),
];

const ray = (turns: number, from: number, to: number): string =>
  `M${onDial(turns, from)}L${onDial(turns, to)}`;

interface StopwatchProps {
  readonly slices: readonly Slice[];
  readonly turns: number;
  /** Where the rim has a mark, in turns. */
  readonly mark: number;
  /** What the display says. */
  readonly millis: number;
  /** How far the button is pushed in, from 0 to 1. */
  readonly pressed: number;
}

export function Stopwatch({ slices, turns, mark, millis, pressed }: StopwatchProps): ComponentChildren {
  return (
    <g data-tone="quiet">
      <At spot={[0, 6 * pressed - RADIUS - 12]}>
        <Box width={12} height={16} radius={1} fill="var(--solid)" />
        <At spot={[0, -6]}>
          <Box width={34} height={11} radius={4} fill="var(--accent)" />
        </At>
      </At>
      <At spot={onDial(0.11, RADIUS + 7)} turn={40}>
        <Box width={18} height={14} radius={3} fill="var(--solid)" />
      </At>
      <circle cx="-4" cy="5" r={RADIUS + 4} fill="var(--shadow)" />
      <circle r={RADIUS} fill="var(--card)" stroke="var(--accent)" stroke-width="7" />
      <Line
        d={repeated(50, (tick) => ray(tick / 50, RADIUS - (tick % 5 ? 7 : 11), RADIUS - 5))}
        color="var(--solid)"
        width={1.5}
      />
      {slices.map(({ from, to, tone, color }, index) => (
        <path
          key={index}
          data-tone={tone}
          d={sliceOutline(from, to)}
          fill={color}
          stroke="var(--card)"
          stroke-width="1.5"
        />
      ))}
      {slices.map((slice) => (
        <SliceLabel key={slice.label} {...slice} />
      ))}
      <Line d={ray(mark, RADIUS - 14, RADIUS + 12)} color="var(--ink)" width={4} />
      <At turn={360 * turns}>
        <path d={`M-5 0 0 ${4 - RADIUS} 5 0Z`} fill="var(--ink)" stroke="var(--card)" stroke-width="1" />
      </At>
      <circle r="34" fill="var(--card)" stroke="var(--ink)" stroke-width="2.5" />
      <Text color="var(--ink)" size={17} isBold>
        {timeOf(millis)}
      </Text>
    </g>
  );
}

/** In a thin slice, the label runs from the middle to the rim. */
function SliceLabel({ from, to, label }: Slice): ComponentChildren {
  const middle = (from + to) / 2;
  const turn = to - from > WIDE_SLICE ? 0 : 360 * middle + (middle < 0.5 ? -90 : 90);
  return (
    <At spot={onDial(middle, 62)} turn={turn} opacity={to - from > THINNEST_SLICE ? 1 : 0}>
      <Text color="#fff" isBold>
        {label}
      </Text>
    </At>
  );
}

/** It has two arcs, because a single one can't go all the way around. */
function sliceOutline(from: number, to: number): string {
  const arcTo = (turns: number): string =>
    `A${SLICE_RADIUS} ${SLICE_RADIUS} 0 0 1 ${onDial(turns, SLICE_RADIUS)}`;
  return `M0 0L${onDial(from, SLICE_RADIUS)}${arcTo((from + to) / 2)}${arcTo(to)}Z`;
}
