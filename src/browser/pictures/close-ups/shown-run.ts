/** Decides which run a step's picture shows. Each part of the page has its own, so the picture belongs to the text next to it. */

/**
 * A part of a step's page. Its `key` also marks its runs in the store.
 *
 * - `text`: the opening text, or a what-if that the reader has pressed.
 * - `card`: “Try it”, down to the card's output.
 * - `ending`: the step's answer.
 * - `more`: everything after that. In an exercise or another program, the key is that program's file.
 */
export interface Part {
  readonly kind: 'text' | 'card' | 'ending' | 'more';
  readonly key: string;
}

export const OPENING: Part = { kind: 'text', key: '#opening' };
export const ENDING: Part = { kind: 'ending', key: '#ending' };
export const MORE: Part = { kind: 'more', key: '' };

export const whatIfPart = (index: number): Part => ({ kind: 'text', key: `#what-if-${index + 1}` });

export interface Situation {
  /** The part in the middle of the screen. */
  readonly reading: Part;
  /** The part that the reader has worked with since they last scrolled. */
  readonly used?: Part | undefined;
  /** The other programs whose runs the picture can draw. */
  readonly drawable: readonly string[];
  readonly isProjected?: boolean;
}

export interface ShownRun {
  /** Whose run the picture shows. */
  readonly part: Part;
  /** A control changes a copy of that run's program, or the card. */
  readonly controlsChange: 'copy' | 'card';
  /** The picture isn't about the text next to it. */
  readonly isUnrelated: boolean;
}

export function shownRun({ reading, used, drawable, isProjected }: Situation): ShownRun {
  const part = used ?? reading;
  const isUnrelated = part.kind === 'more' && !drawable.includes(part.key);
  return {
    part: isUnrelated ? ENDING : part,
    controlsChange: part.kind === 'text' && !isProjected ? 'copy' : 'card',
    isUnrelated,
  };
}
