/** The labels and arrows in the drawings of a node. They aren't zoomed with it, so they never shrink. */

import type { ComponentChildren } from 'preact';
import { clamp } from '../../../clock/motion.ts';
import { Fade, Line } from '../../../shapes/block.tsx';
import { memo } from '../../../shapes/memo.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { Part } from '../../kit/part.tsx';
import { pointOnArc, type Spot, Wire } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import type { Backdrop } from './backdrop.ts';
import { GEAR, KUBELET_ROOF, type NodeCamera, toScreen } from './floor-plan.ts';

/** The gap between a label or panel and the drawing's edge. */
export const EDGE = 6;

/** A thin line from a label, which ends with a dot on the part that the label names. */
export function LeaderLine({ way, tone }: { way: readonly Spot[]; tone: Tone }): ComponentChildren {
  const spots = way.map((spot) => spot.map((value) => rounded(value)));
  const [x, y] = spots.at(-1) ?? [];
  return (
    <g data-tone={tone}>
      <Line d={`M${spots.join(' ')}`} color="var(--accent)" width={1.2} />
      <circle cx={x} cy={y} r="2.8" fill="var(--accent)" stroke="var(--card)" />
    </g>
  );
}

/** Draws the background of a label or panel, with its top left corner at the origin. */
export const Plate = ({
  width,
  height,
  fill = 'var(--card)',
}: {
  width: number;
  height: number;
  fill?: string | undefined;
}): ComponentChildren => (
  <rect width={rounded(width)} height={height} rx="8" fill={fill} stroke="var(--ink)" stroke-opacity=".16" />
);

interface LabelProps {
  /** The label's center, or the middle of the side that `anchor` names. */
  readonly at: Spot;
  readonly anchor?: 'start' | 'middle' | 'end';
  /** The spot that the label points to. */
  readonly to?: Spot | undefined;
  readonly title: string;
  readonly note?: string | undefined;
  readonly tone?: Tone;
  /** The label's maximum width. Text that doesn't fit is truncated. */
  readonly maxWidth?: number;
  /** Fills the label with its color. Only one label at a time should be filled. */
  readonly isMain?: boolean;
  readonly opacity?: number;
  /** Names the label, so that it can be outlined when the reader's edit changes it. See `Part`. */
  readonly part?: string;
}

const TITLE_SIZE = 15;
/** The font size for measuring titles. It's enlarged, because bold text is wider than `widthOf` assumes. */
const BOLD_FACE = { size: 1.03 * TITLE_SIZE };
const PADDING = 16;

export const Label = memo<LabelProps>((props) => {
  const {
    at,
    anchor = 'middle',
    to,
    title,
    note,
    tone = 'runtime',
    maxWidth = 240,
    isMain,
    opacity = 1,
  } = props;
  const width = Math.min(maxWidth, PADDING + Math.max(widthOf(title, BOLD_FACE), widthOf(note ?? '')));
  const height = note ? 40 : 23;
  const left = at[0] - width * { start: 0, middle: 0.5, end: 1 }[anchor];
  const top = at[1] - height / 2;
  const line = { x: width / 2, width: maxWidth - PADDING, color: isMain ? 'var(--paper)' : undefined };
  return (
    <Fade to={opacity}>
      {to && (
        <LeaderLine
          way={[[clamp(to[0], left + 8, left + width - 8), clamp(to[1], top + 8, top + height - 8)], to]}
          tone={tone}
        />
      )}
      <g data-tone={tone} transform={`translate(${rounded(left)} ${rounded(top)})`}>
        <Part name={props.part}>
          <Plate width={width} height={height} fill={isMain ? 'var(--accent)' : undefined} />
        </Part>
        <Text {...line} y={11.5} size={TITLE_SIZE} tone={tone} isBold>
          {title}
        </Text>
        {note && (
          <Text {...line} y={29}>
            {note}
          </Text>
        )}
      </g>
    </Fade>
  );
});

interface LeftOutProps extends Pick<LabelProps, 'at' | 'anchor'> {
  readonly backdrop: Backdrop;
  /** The names of the containers that the picture shows. */
  readonly drawn: readonly string[];
}

/** Says which of the Pod's containers the picture leaves out. */
export function OmittedContainers({ backdrop, drawn, ...place }: LeftOutProps): ComponentChildren {
  const others = backdrop.containers.filter((name) => !drawn.includes(name));
  const note = others.length > 1 ? `${others.length} containers` : others[0];
  return note && <Label {...place} title="not shown" note={note} tone="quiet" maxWidth={92} />;
}

/** The arrow of a call from the kubelet to containerd. */
export const CallArrow = memo<{ camera: NodeCamera; drawn: number }>(({ camera, drawn }) => {
  const from = toScreen(camera, KUBELET_ROOF, 20, -4);
  const to = toScreen(camera, GEAR, -20, -10);
  const way = Array.from({ length: 9 }, (_, step) => pointOnArc(from, to, step / 8, 12));
  return <Wire way={way} tone="kubelet" width={3} drawn={drawn} hasArrow />;
});
