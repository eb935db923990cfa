/**
 * Adapts the projector view to running in a slide's iframe: forwards keys to the slides, and prevents
 * navigation.
 */
import { SUBMITTED } from '../../browser/state/saved-work/origin.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import { type ForwardedKeyMessage, SLIDE_FRAME } from './slide-frame-name.ts';

export const isInSlide = (): boolean => window.name === SLIDE_FRAME && parent !== window;

/** The keys that the slides handle: a clicker's keys, Escape, and the overlay shortcuts A, C and J. */
const KEYS_OF_SLIDES = /^(?:Page(?:Up|Down)|Arrow(?:Left|Right)|Escape|[acj])$/i;

/** Forwards a key to the parent window if the slides handle it. Returns whether it was forwarded. */
export function forwardKeyToSlides(key: string): boolean {
  if (!KEYS_OF_SLIDES.test(key)) return false;
  // A `file:` page has an opaque origin, so the target has to be `*`.
  parent.postMessage(
    { key } satisfies ForwardedKeyMessage,
    location.protocol === 'file:' ? '*' : location.origin,
  );
  return true;
}

/**
 * Makes a clicked link open in a new tab, because even a link within the page would end the projector view.
 */
export function openLinkInNewTab({ target }: MouseEvent): void {
  const link = (target as Element).closest('a');
  if (link && !link.download) link.target = '_blank';
}

/** Shows the book's original program instead of the instructor's draft. Edits to it aren't saved. */
export async function showBooksProgram(cell: Cell): Promise<void> {
  const { original } = cell.source;
  const show = (): void => cell.draft.show(original, { ...SUBMITTED, waitsForRun: false });
  if (cell.text.peek() === original && !cell.store.latest.peek()) return show();
  cell.swapText(show);
  await cell.run({ trigger: 'typing' });
}
