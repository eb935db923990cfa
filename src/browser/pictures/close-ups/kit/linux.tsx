/** What a container is made of, seen from the front. Each shape stands on the origin. */
import type { ComponentChildren } from 'preact';
import { Process } from '../../shapes/process.tsx';
import { rounded } from '../../shapes/projection.ts';
import type { Tone } from '../../shapes/tone.ts';
import { Text } from './text.tsx';

interface BallProps {
  readonly tone: Tone;
  readonly radius: number;
  readonly name: string;
  /** A second line. */
  readonly note?: string | undefined;
}

/** A process that's large enough to carry its name. */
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
  /** Of its walls. */
  readonly height: number;
  readonly tone?: Tone;
  /** For one that the process only shares. */
  readonly isPale?: boolean;
}

/** A Linux namespace. Trays nest: the next one is `TRAY_FLOOR` higher, and 14 narrower. */
export function Tray({ name, width, height, tone = 'runtime', isPale }: TrayProps): ComponentChildren {
  const [side, top, floor] = [rounded(width / 2), rounded(-height), 1 - TRAY_FLOOR];
  const outside = `M${-side} ${top}V-12q0 12 12 12H${side - 12}q12 0 12-12V${top}`;
  const inside = `a2.5 2.5 0 0 0-5 0V${floor - 8}q0 8-8 8H${13 - side}q-8 0-8-8V${top}a2.5 2.5 0 0 0-5 0`;
  return (
    <g data-tone={tone}>
      <path d={outside + inside} fill={isPale ? 'var(--body-top)' : 'var(--body-left)'} />
      {name && (
        <Text y={-8} color={isPale ? 'var(--deep)' : '#fff'}>
          {name}
        </Text>
      )}
    </g>
  );
}
