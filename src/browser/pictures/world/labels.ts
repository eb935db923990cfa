/**
 * Places labels in screen space, so that they keep their size at any zoom. Each takes the free position
 * nearest to the one that it asks for.
 */
import { clamp } from '../clock/motion.ts';
import type { Point, ScreenPoint } from '../shapes/projection.ts';
import type { Tone } from '../shapes/tone.ts';
import { type Camera, onScreen, type ScreenBox } from './camera.ts';

export interface Label {
  readonly tone: Tone;
  readonly text: string;
  /** A second line. A small picture only shows it in a `loud` label that isn't code. */
  readonly note?: string | undefined;
  readonly at: Point;
  /** The offset of the label's center from `at`, in px. It scales with the picture's size. */
  readonly offset?: ScreenPoint;
  /** The style: `loud` highlights the scene's subject, `plain` has no background, and `number` is a disc. */
  readonly look?: 'loud' | 'plain' | 'number' | undefined;
  readonly isCode?: boolean;
  /** Whether to omit the label in a small picture. */
  readonly isMinor?: boolean;
}

export interface PlacedLabel extends Label {
  readonly box: ScreenBox;
  readonly anchor: ScreenPoint;
  readonly fontSize: number;
}

export interface LabelSpace {
  readonly bounds: ScreenBox;
  /** Areas that are already covered, which labels must avoid. */
  readonly taken: readonly ScreenBox[];
  readonly isSmall: boolean;
}

const MAX_LABELS = 12;
const LONGEST_TEXT = 34;
const LONGEST_NOTE = 44;
/** The picture size, in px, at which label offsets apply unscaled. */
const REFERENCE_SIZE = 790;
export const noteSizeOf = (fontSize: number): number => Math.max(13, fontSize - 2);

/**
 * The offsets, in px, to try when a label overlaps something: the smallest first, and at each distance, away
 * from the label's anchor first.
 */
const nudges: readonly ScreenPoint[] = Array.from({ length: 30 }, (_, step) => step * 5).flatMap(
  (far): ScreenPoint[] => [
    [0, -far],
    [0, far],
    [-far, 0],
    [far, 0],
  ],
);

export function placeLabels(
  labels: readonly Label[],
  camera: Camera,
  { bounds, taken, isSmall }: LabelSpace,
): PlacedLabel[] {
  const covered = [...taken];
  const isFree = (box: ScreenBox): boolean => !covered.some((other) => overlap(box, other));
  const size = Math.min(bounds.bottom - bounds.top, (bounds.right - bounds.left) * 0.85);
  const reach = clamp(size / REFERENCE_SIZE, 0.5, 1.2);
  const fontSize = isSmall ? 13 : reach < 0.9 ? 15 : 16;
  const numbers = labels.filter(({ look }) => look === 'number').length;
  const shown = labels.filter(({ isMinor }) => !(isSmall && isMinor)).slice(0, MAX_LABELS + numbers);
  return shown.map((wanted) => {
    const note =
      wanted.note && (!isSmall || (wanted.look === 'loud' && !wanted.isCode))
        ? truncateLabel(wanted.note, LONGEST_NOTE)
        : undefined;
    const label = { ...wanted, text: truncateLabel(wanted.text), note };
    const [width, height] = sizeOf(label, fontSize);
    const anchor = onScreen(camera, label.at);
    const [dx, dy] = label.offset ?? [0, 0];
    const boxAt = ([nudgeX, nudgeY]: ScreenPoint): ScreenBox => {
      const left = Math.round(
        clamp(anchor[0] + dx * reach + nudgeX - width / 2, bounds.left, bounds.right - width),
      );
      const top = Math.round(
        clamp(
          anchor[1] + dy * reach + (dy > 0 ? -nudgeY : nudgeY) - height / 2,
          bounds.top,
          bounds.bottom - height,
        ),
      );
      return { left, top, right: left + width, bottom: top + height };
    };
    const box = boxAt(nudges.find((nudge) => isFree(boxAt(nudge))) ?? [0, 0]);
    covered.push(box);
    return { ...label, box, anchor, fontSize };
  });
}

export const overlap = (a: ScreenBox, b: ScreenBox): boolean =>
  a.left < b.right + 2 && b.left < a.right + 2 && a.top < b.bottom + 1 && b.top < a.bottom + 1;

export const truncateLabel = (text: string, longest = LONGEST_TEXT): string =>
  text.length > longest ? `${text.slice(0, longest - 1)}…` : text;

function sizeOf({ text, note, look, isCode }: Label, fontSize: number): ScreenPoint {
  if (look === 'number') return fontSize > 13 ? [30, 30] : [20, 20];
  const noteSize = noteSizeOf(fontSize);
  const first = isCode ? text.length * 0.6 * noteSize : estimateEmWidth(text) * fontSize * 1.04;
  const width = Math.max(first, estimateEmWidth(note ?? '') * noteSize) + fontSize;
  return [Math.round(width), Math.round(fontSize * 1.55 + (note ? noteSize * 1.15 : 0))];
}

/** Estimates a text's width in Source Sans, in em. Measuring would need a DOM, which the build lacks. */
export function estimateEmWidth(text: string): number {
  let width = 0;
  for (const letter of text)
    width += /[ ilj.,:’I]/.test(letter)
      ? 0.24
      : /[ftr()/-]/.test(letter)
        ? 0.34
        : /[mwMW…]/.test(letter)
          ? 0.8
          : /[A-Z]/.test(letter)
            ? 0.59
            : /[acesvxyzk]/.test(letter)
              ? 0.48
              : 0.54;
  return width;
}
