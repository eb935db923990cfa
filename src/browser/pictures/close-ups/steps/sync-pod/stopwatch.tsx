/** A stopwatch whose hand leaves a slice for each phase. Its middle is the origin. */
import type { ComponentChildren } from 'preact';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';

const RADIUS = 17;
const SLICE_RADIUS = RADIUS - 3;

const onDial = (turns: number): string =>
  `${rounded(SLICE_RADIUS * Math.sin(2 * Math.PI * turns))} ${rounded(-SLICE_RADIUS * Math.cos(2 * Math.PI * turns))}`;

const arcTo = (turns: number): string => `A${SLICE_RADIUS} ${SLICE_RADIUS} 0 0 1 ${onDial(turns)}`;

export function Stopwatch({
  slices,
}: {
  slices: readonly { readonly turns: number; readonly tone: Tone }[];
}): ComponentChildren {
  let hand = 0;
  return (
    <g data-tone="quiet">
      <Line d={`M0 ${-RADIUS}v-6m-4 0h8`} color="var(--accent)" width={3} />
      <circle r={RADIUS} fill="var(--card)" stroke="var(--accent)" stroke-width="2.5" />
      {slices.map(({ turns, tone }, index) => {
        hand += turns;
        // One arc can't go all the way around.
        const outline = `M0 0L${onDial(hand - turns)}${arcTo(hand - turns / 2)}${arcTo(hand)}Z`;
        return (
          <path key={index} data-tone={tone} d={outline} fill="var(--body-front)" stroke="var(--card)" />
        );
      })}
      <Line d={`M0 0L${onDial(hand)}`} color="var(--ink)" width={2} />
    </g>
  );
}
