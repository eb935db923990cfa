/**
 * The rule for reading or using, which steps and chapters share. The picture follows the part of the text that
 * the reader is reading, unless they've just used another part, such as the card.
 */

export interface ScrollSinceUse {
  /** The px scrolled down since the reader used the part. It's negative for up. */
  readonly distance: number;
  /** Whether the used part begins in the lower half of the screen. */
  readonly isUsedBelow: boolean;
}

/** Scrolling by up to this many px counts as accidental. */
const SCROLL_TOLERANCE = 24;

/** Whether the used part keeps the picture: the reader has hardly scrolled, or is scrolling toward that part. */
export const keepsUsedPart = ({ distance, isUsedBelow }: ScrollSinceUse): boolean =>
  Math.abs(distance) <= SCROLL_TOLERANCE || (distance > 0 && isUsedBelow);
