/** Draws a process as a ball, and its cgroup as a glass around it. */
import type { ComponentChildren } from 'preact';
import { ease } from '../clock/motion.ts';
import { Fade, Line } from './block.tsx';
import { memo } from './memo.tsx';
import { type Footprint, LEFT, lidOf, RIGHT, rimOf, wallOf } from './outline.ts';
import { facing, type Point, rounded, shifted } from './projection.ts';
import type { Tone } from './tone.ts';

/** Icon paths for states, so that color isn't the only cue. */
const marks = {
  tick: 'M-5.5.5-1.5 4.5 5.5-4',
  cross: 'M-4.5-4.5 4.5 4.5M4.5-4.5-4.5 4.5',
  asleep: 'M-3.2-4.5V4.5M3.2-4.5V4.5',
  waiting: 'M-6 0h.1M0 0h.1M6 0h.1',
  stopping: 'M0-5.5V5M-4.5 1 0 5.5 4.5 1',
  warning: 'M0-6V1M0 6h.1',
  unknown: 'M-3.5-3.5C-3-8 4.5-7.5 3.7-2.8 3.3-.8 0-.8 0 2M0 6.3h.1',
};

export type Mark = keyof typeof marks;

const Sign = ({ mark }: { mark: Mark }): ComponentChildren => (
  <Line d={marks[mark]} color="#fff" width={2.7} />
);

interface ProcessProps {
  readonly tone: Tone;
  readonly radius: number;
  readonly mark?: Mark | undefined;
  /** A character to show instead of a mark. */
  readonly letter?: string | undefined;
  readonly isPale?: boolean | undefined;
}

/** Draws a process as a ball that rests on the origin. */
export const Process = memo<ProcessProps>(({ tone, radius, mark, letter, isPale }) => (
  <g data-tone={tone} transform={`translate(0 ${-rounded(radius)}) scale(${rounded(radius / 14, 2)})`}>
    <circle r="14" fill={isPale ? 'var(--body-top)' : 'var(--pen)'} />
    <path d="M-9-10.7A14 14 0 1 0 12.5 6.3 13.8 13.8 0 0 1-9-10.7" fill="#000" fill-opacity=".17" />
    <circle cx="3.4" cy="-4.2" r="7.6" fill="#fff" fill-opacity=".12" />
    <circle cx="5.4" cy="-7.4" r="2.8" fill="#fff" fill-opacity=".36" />
    {letter ? (
      <text
        y="6.5"
        font-size="20"
        font-weight="700"
        text-anchor="middle"
        fill={isPale ? 'var(--deep)' : '#fff'}
      >
        {letter}
      </text>
    ) : (
      mark && <Sign mark={mark} />
    )}
  </g>
));

/** Draws a round status icon, such as a tick or a cross, centered on the origin. */
export const Badge = memo<{ tone: Tone; mark: Mark }>(({ tone, mark }) => (
  <g data-tone={tone}>
    <circle r="11" fill="var(--pen)" stroke="#fff" stroke-width="1.5" />
    <Sign mark={mark} />
  </g>
));

interface CgroupProps {
  readonly at: Point;
  readonly radius: number;
  /** How far the glass has risen, from 0 to 1. */
  readonly grown: number;
  /** The process inside. */
  readonly children: ComponentChildren;
}

export function Cgroup({ at, radius, grown, children }: CgroupProps): ComponentChildren {
  const footprint: Footprint = [2 * radius, 2 * radius, radius];
  const height = 2.3 * radius * ease(grown);
  const corner = facing(shifted(at, -radius, -radius));
  return (
    <g data-tone="runtime">
      <Fade to={grown}>
        <g transform={corner}>
          <path d={wallOf(footprint, height, LEFT, RIGHT + 4)} fill="var(--body-front)" fill-opacity=".3" />
          <Line d={lidOf(footprint, height)} color="var(--solid)" width={1.1} />
        </g>
      </Fade>
      <g transform={facing(shifted(at, 0, 0, -radius / 5))}>{children}</g>
      <Fade to={grown}>
        <g transform={corner}>
          <path d={wallOf(footprint, height)} fill="var(--body-top)" fill-opacity=".2" />
          <Line d={rimOf(footprint, 0) + rimOf(footprint, height)} color="var(--solid)" width={1.1} />
        </g>
      </Fade>
    </g>
  );
}
