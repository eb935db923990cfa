/** Words in a drawing and in a caption. Text is never measured, so that the build can draw it too. */

import type { ComponentChildren } from 'preact';
import { timeWords } from '../../../../runtime/time-words.ts';
import { rounded } from '../../shapes/projection.ts';
import type { Tone } from '../../shapes/tone.ts';

/** No text in a drawing is smaller. */
export const TEXT_SIZE = 14;
export const LINE_HEIGHT = 16;

interface Face {
  readonly size?: number | undefined;
  readonly isCode?: boolean | undefined;
}

/** About how wide a text is. */
export function widthOf(text: string, { size = TEXT_SIZE, isCode }: Face = {}): number {
  if (isCode) return text.length * 0.6 * size;
  const count = (letters: RegExp): number => text.match(letters)?.length ?? 0;
  return (0.53 * text.length - 0.25 * count(/[ijltfrI.,:;'’/ -]/g) + 0.28 * count(/[mwMW…]/g)) * size;
}

/** The text, or as much of it as fits, with "…" at the end. */
export function fitted(text: string, width: number, face: Face = {}): string {
  if (widthOf(text, face) <= width) return text;
  let start = text.slice(0, Math.ceil(width / 4));
  while (start.length > 1 && widthOf(`${start}…`, face) > width) start = start.slice(0, -1);
  return `${start.trimEnd()}…`;
}

/** Breaks a text into at most `most` lines: at spaces, after dots, hyphens and slashes, and between the capitals of a name that's too wide. */
export function wrapped(text: string, width: number, most = 3, face: Face = {}): string[] {
  const lines = [''];
  const pieces = text
    .split(/(?<= |\w[./-])/)
    .flatMap((word) => (widthOf(word.trimEnd(), face) > width ? word.split(/(?<=[a-z])(?=[A-Z])/) : word));
  for (const piece of pieces) {
    const line = lines.at(-1) ?? '';
    const fits = line === '' || widthOf((line + piece).trimEnd(), face) <= width;
    if (fits || lines.length === most) lines[lines.length - 1] = line + piece;
    else lines.push(piece);
  }
  return lines.map((line) => fitted(line.trimEnd(), width, face));
}

export interface TextProps extends Face {
  readonly x?: number | undefined;
  /** The middle of the text's height. */
  readonly y?: number | undefined;
  readonly anchor?: 'start' | 'middle' | 'end' | undefined;
  /** Without a tone or a color, it's gray. */
  readonly tone?: Tone | undefined;
  readonly color?: string | undefined;
  readonly isBold?: boolean | undefined;
  /** A longer text is cut, or broken into as many `lines` as that allows. */
  readonly width?: number | undefined;
  readonly lines?: number | undefined;
  readonly children: string;
}

export function Text(props: TextProps): ComponentChildren {
  const { x = 0, y = 0, anchor = 'middle', size = TEXT_SIZE, tone, color, isBold, isCode } = props;
  const { width = Number.POSITIVE_INFINITY, lines: most = 1, children } = props;
  const lines = most > 1 ? wrapped(children, width, most, props) : [fitted(children, width, props)];
  const pitch = (size * LINE_HEIGHT) / TEXT_SIZE;
  return lines.map((line, row) => (
    <text
      key={row}
      x={rounded(x)}
      y={rounded(y + 0.34 * size + (row - (lines.length - 1) / 2) * pitch)}
      data-tone={tone}
      fill={color ?? (tone ? 'var(--accent)' : 'var(--ink-soft)')}
      font-size={size}
      font-weight={isBold ? 700 : 550}
      text-anchor={anchor}
      style={isCode ? 'font-family:var(--mono);white-space:pre' : undefined}
    >
      {line}
    </text>
  ));
}

/** A name in a caption, in the color that it has in the drawing. */
export const Name = ({ tone, children }: { tone: Tone; children: ComponentChildren }): ComponentChildren => (
  <b data-tone={tone}>{children}</b>
);

/** A time for a caption, where a line mustn't end between the number and its unit. */
export const unbrokenTime = (micros: number): string => timeWords(micros).replace(' ', '\u00a0');
