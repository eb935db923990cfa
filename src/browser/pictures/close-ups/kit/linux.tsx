/** Shapes for Linux processes and namespaces, seen from the front. Each has its base at the origin. */
import type { ComponentChildren } from 'preact';
import { Process } from '../../shapes/process.tsx';
import { rounded } from '../../shapes/projection.ts';
import type { Tone } from '../../shapes/tone.ts';
import { Text } from './text.tsx';

interface BallProps {
  readonly tone: Tone;
  readonly radius: number;
  readonly name: string;
  /** A second line of text, below the name. */
  readonly note?: string | undefined;
}

/** Draws a process as a large ball with its name on it. */
export function Ball({ tone, radius, name, note }: BallProps): ComponentChildren {
  const size = radius > 36 ? 18 : 14;
  return (
    <>
      <Process tone={tone} radius={radius} />
      <Text y={-radius - (note ? 9 : 0)} color="#fff" size={size} width={2 * radius} isBold>
        {name}
      </Text>
      {note && (
        <Text y={9 - radius} color="#fff">
          {note}
        </Text>
      )}
    </>
  );
}

export const TRAY_FLOOR = 16;

interface TrayProps {
  readonly name?: string | undefined;
  readonly width: number;
  /** The height of the tray's walls. */
  readonly height: number;
}

/**
 * Draws a Linux namespace as a tray. To nest trays, make the inner one `TRAY_FLOOR` higher and 14 units
 * narrower.
 */
export function Tray({ name, width, height }: TrayProps): ComponentChildren {
  const [side, top, floor] = [rounded(width / 2), rounded(-height), 1 - TRAY_FLOOR];
  const outside = `M${-side} ${top}V-12q0 12 12 12H${side - 12}q12 0 12-12V${top}`;
  const inside = `a2.5 2.5 0 0 0-5 0V${floor - 8}q0 8-8 8H${13 - side}q-8 0-8-8V${top}a2.5 2.5 0 0 0-5 0`;
  return (
    <g data-tone="runtime">
      <path d={outside + inside} fill="var(--body-left)" />
      {name && (
        <Text y={-8} color="#fff">
          {name}
        </Text>
      )}
    </g>
  );
}
