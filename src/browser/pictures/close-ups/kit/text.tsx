/**
 * Text in drawings and captions. Widths are estimated instead of measured, so that this also works at build
 * time.
 */

import type { ComponentChildren } from 'preact';
import { formatClusterTime } from '../../../../runtime/format-time.ts';
import { rounded } from '../../shapes/projection.ts';
import type { Tone } from '../../shapes/tone.ts';

/** The default font size, which is also the smallest that a drawing may use. */
export const TEXT_SIZE = 14;
export const LINE_HEIGHT = 16;

interface Face {
  readonly size?: number | undefined;
  readonly isCode?: boolean | undefined;
}

/** Estimates the width of a text from its characters. */
export function widthOf(text: string, { size = TEXT_SIZE, isCode }: Face = {}): number {
  if (isCode) return text.length * 0.6 * size;
  const count = (letters: RegExp): number => text.match(letters)?.length ?? 0;
  return (0.53 * text.length - 0.25 * count(/[ijltfrI.,:;'’/ -]/g) + 0.28 * count(/[mwMW…]/g)) * size;
}

/** Truncates a text with "…" if it's wider than `width`. */
export function truncateToWidth(text: string, width: number, face: Face = {}): string {
  if (widthOf(text, face) <= width) return text;
  let start = text.slice(0, Math.ceil(width / 4));
  while (start.length > 1 && widthOf(`${start}…`, face) > width) start = start.slice(0, -1);
  return `${start.trimEnd()}…`;
}

/**
 * Wraps a text into at most `maxLines` lines. Breaks at spaces and after dots, hyphens and slashes. A
 * camelCase word that's too wide also breaks before its capitals.
 */
export function wrapText(text: string, width: number, maxLines = 3, face: Face = {}): string[] {
  const lines = [''];
  const pieces = text
    .split(/(?<= |\w[./-])/)
    .flatMap((word) => (widthOf(word.trimEnd(), face) > width ? word.split(/(?<=[a-z])(?=[A-Z])/) : word));
  for (const piece of pieces) {
    const line = lines.at(-1) ?? '';
    const fits = line === '' || widthOf((line + piece).trimEnd(), face) <= width;
    if (fits || lines.length === maxLines) lines[lines.length - 1] = line + piece;
    else lines.push(piece);
  }
  return lines.map((line) => truncateToWidth(line.trimEnd(), width, face));
}

export interface TextProps extends Face {
  readonly x?: number | undefined;
  /** The y coordinate of the text's vertical center. */
  readonly y?: number | undefined;
  readonly anchor?: 'start' | 'middle' | 'end' | undefined;
  /** The text's theme color. Without `tone` or `color`, the text is gray. */
  readonly tone?: Tone | undefined;
  readonly color?: string | undefined;
  readonly isBold?: boolean | undefined;
  /** The maximum width. Longer text wraps onto at most `lines` lines, and is then truncated. */
  readonly width?: number | undefined;
  readonly lines?: number | undefined;
  readonly children: string;
}

export function Text(props: TextProps): ComponentChildren {
  const { x = 0, y = 0, anchor = 'middle', size = TEXT_SIZE, tone, color, isBold, isCode } = props;
  const { width = Number.POSITIVE_INFINITY, lines: maxLines = 1, children } = props;
  const lines =
    maxLines > 1 ? wrapText(children, width, maxLines, props) : [truncateToWidth(children, width, props)];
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

/** Formats a duration for a caption, with a nonbreaking space between the number and its unit. */
export const formatCaptionTime = (micros: number): string => formatClusterTime(micros).replace(' ', '\u00a0');
