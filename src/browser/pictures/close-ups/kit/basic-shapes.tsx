/** Basic shapes for drawings. Most are centered on the origin, so wrap them in `At` to position them. */

import type { ComponentChildren } from 'preact';
import type { ReaderCall } from '../../../../explain/questions/calls.ts';
import { pop } from '../../clock/motion.ts';
import { Badge } from '../../shapes/process.tsx';
import { project, rounded } from '../../shapes/projection.ts';
import type { Tone } from '../../shapes/tone.ts';
import { WATCHER_SIZE, Watcher } from '../../shapes/watcher.tsx';
import { Part } from './part.tsx';
import { At } from './place.tsx';
import { LINE_HEIGHT, Text, truncateToWidth, widthOf, wrapText } from './text.tsx';

interface BoxProps {
  readonly width: number;
  readonly height: number;
  readonly tone?: Tone | undefined;
  /** The fill color. Defaults to the tone's tint. */
  readonly fill?: string | undefined;
  readonly stroke?: string | undefined;
  readonly radius?: number;
  readonly isDashed?: boolean | undefined;
}

export function Box({
  width,
  height,
  tone,
  fill,
  stroke,
  radius = 10,
  isDashed,
}: BoxProps): ComponentChildren {
  return (
    <rect
      data-tone={tone}
      x={rounded(-width / 2)}
      y={rounded(-height / 2)}
      width={rounded(Math.max(0, width))}
      height={rounded(Math.max(0, height))}
      rx={radius}
      fill={fill ?? 'var(--tint)'}
      stroke={stroke}
      stroke-width={stroke && 1.5}
      stroke-dasharray={isDashed ? '5 4' : undefined}
    />
  );
}

/** Draws a placeholder outline for a `Box` that appears later in the animation. */
export const UpcomingBox = (
  props: Pick<BoxProps, 'width' | 'height' | 'tone' | 'radius'>,
): ComponentChildren => (
  <g class="upcoming">
    <Box {...props} />
  </g>
);

interface StationProps {
  readonly title: string;
  readonly tone: Tone;
  readonly width: number;
  readonly height?: number;
  /** Highlights the station while it's working. */
  readonly isBusy?: boolean | undefined;
  /** Grays out a station that's disabled, stopped or not yet started. */
  readonly isOff?: boolean | undefined;
}

/**
 * Draws a program, plugin or hook as a labeled box. For a program that watches the API server, use `Tower`.
 */
export function Station({ title, tone, width, height = 40, isBusy, isOff }: StationProps): ComponentChildren {
  return (
    <g data-tone={isOff ? 'quiet' : tone}>
      <Box
        width={width}
        height={height}
        fill={isOff ? 'none' : isBusy ? 'var(--accent)' : undefined}
        stroke={isOff ? 'var(--solid)' : isBusy ? undefined : 'var(--mid)'}
        isDashed={isOff}
      />
      <Text
        color={isBusy && !isOff ? 'var(--paper)' : 'var(--accent)'}
        width={width - 2}
        lines={Math.floor(height / LINE_HEIGHT)}
      >
        {title}
      </Text>
    </g>
  );
}

interface TagProps {
  readonly tone: Tone;
  readonly isCode?: boolean | undefined;
  /** The maximum width. Longer text is truncated. */
  readonly width?: number;
  readonly children: string;
}

const TAG_PADDING = 16;

/** Draws a name, an address or a short message in a small outlined box. */
export function Tag({ tone, isCode, width = 320, children }: TagProps): ComponentChildren {
  const text = truncateToWidth(children, width - TAG_PADDING, { isCode });
  return (
    <g data-tone={tone}>
      <Box
        width={widthOf(text, { isCode }) + TAG_PADDING}
        height={24}
        radius={8}
        fill="var(--card)"
        stroke="var(--solid)"
      />
      <Text tone={tone} isCode={isCode}>
        {text}
      </Text>
    </g>
  );
}

/**
 * Draws the current call to the reader's function, as "input → result". The card highlights that call in the
 * same style.
 */
export function CallPill({
  call,
  width = 220,
}: {
  call: ReaderCall | undefined;
  width?: number;
}): ComponentChildren {
  if (!call) return null;
  const text = truncateToWidth(`${call.input} → ${call.result}`, width - TAG_PADDING, { isCode: true });
  return (
    <g data-call={call.id}>
      <Box width={widthOf(text, { isCode: true }) + TAG_PADDING} height={26} radius={8} fill="var(--ink)" />
      <Text color="var(--paper)" isCode>
        {text}
      </Text>
    </g>
  );
}

interface ReasonProps {
  readonly width: number;
  readonly children: string;
}

/**
 * Draws an error message in a red box that grows to fit it. The box's bottom edge is centered on the origin.
 */
export function ErrorBox({ width, children }: ReasonProps): ComponentChildren {
  const room = width - TAG_PADDING;
  const height = errorBoxHeight(children, width);
  return (
    <At spot={[0, -height / 2]}>
      <Part name="error" padding={2}>
        <Box tone="bad" width={width} height={height} radius={8} fill="var(--card)" stroke="var(--solid)" />
      </Part>
      <Text tone="bad" width={room} lines={REASON_LINES_MAX}>
        {children}
      </Text>
    </At>
  );
}

export const errorBoxHeight = (message: string, width: number): number =>
  wrapText(message, width - TAG_PADDING, REASON_LINES_MAX).length * LINE_HEIGHT + 10;

/** The number of lines that fit in a drawing's height. */
const REASON_LINES_MAX = 18;

/** A green tick or a red cross. It pops up while `shown` goes from 0 to 1. */
export const PassOrFail = ({ isGood, shown = 1 }: { isGood: boolean; shown?: number }): ComponentChildren => (
  <At scale={pop(shown)}>
    <Badge tone={isGood ? 'good' : 'bad'} mark={isGood ? 'tick' : 'cross'} />
  </At>
);

/** Draws a rubber stamp's imprint, which lands while `shown` goes from 0 to 1. */
export function Stamp({
  tone,
  shown,
  children,
}: {
  tone: Tone;
  shown: number;
  children: string;
}): ComponentChildren {
  return (
    <At scale={2 - shown} turn={-9} opacity={shown}>
      <Box
        tone={tone}
        width={widthOf(children, { size: 17 }) + 20}
        height={30}
        radius={5}
        fill="var(--card)"
        stroke="var(--solid)"
      />
      <Text tone={tone} size={17} isBold>
        {children}
      </Text>
    </At>
  );
}

const FOLD = 12;

/** Draws a placeholder outline for a `Sheet` that appears later in the animation. */
export const UpcomingSheet = ({ width, height }: { width: number; height: number }): ComponentChildren => (
  <path class="upcoming" d={`M${width - FOLD} 0H0V${height}H${width}V${FOLD}Zv${FOLD}h${FOLD}`} />
);

/**
 * Draws a sheet of paper that's large enough for text, with its top left corner at the origin. A copy has a
 * dashed edge.
 */
export function Sheet({
  width,
  height,
  isCopy,
}: {
  width: number;
  height: number;
  isCopy?: boolean;
}): ComponentChildren {
  const [right, bottom] = [rounded(width), rounded(height)];
  const outline = `M0 0H${right - FOLD}L${right} ${FOLD}V${bottom}H0Z`;
  return (
    <>
      <path d={outline} fill="var(--shadow)" transform="translate(-3 3)" />
      <path
        d={outline}
        fill="var(--card)"
        stroke="#8b8fa0"
        stroke-width={isCopy ? 1.3 : 0.7}
        stroke-dasharray={isCopy ? '5 4' : undefined}
      />
      <path d={`M${right - FOLD} 0v${FOLD}h${FOLD}Z`} fill="#8b8fa0" fill-opacity=".45" />
    </>
  );
}

interface TowerProps {
  readonly tone: Tone;
  /** From 0 (idle) to 1 (looking up at an object that has arrived on its roof). */
  readonly awake?: number;
  readonly isStopped?: boolean | undefined;
}

/**
 * Draws a component that watches the API server as a tower, as on the book's cluster map. Its base is at the
 * origin. It's 82 units wide, and 69 high at the middle of its roof.
 */
export function Tower({ tone, awake = 0, isStopped }: TowerProps): ComponentChildren {
  const [x, y] = project([WATCHER_SIZE[0] / 2, WATCHER_SIZE[1] / 2, 0]);
  return (
    <At spot={[-x, -y]}>
      <Watcher at={[0, 0, 0]} tone={tone} awake={awake} isStopped={isStopped} />
    </At>
  );
}
