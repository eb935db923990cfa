/** The projector view inside a slide's frame. The slides get its clicker's keys, and it stays on its page. */
import { SUBMITTED } from '../../browser/state/saved-work/origin.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import { type PassedKey, SLIDE_FRAME } from './slide-frame-name.ts';

export const isInSlide = (): boolean => window.name === SLIDE_FRAME && parent !== window;

/** A clicker's keys, and those that close the code or cover it. */
const KEYS_OF_SLIDES = /^(?:Page(?:Up|Down)|Arrow(?:Left|Right)|Escape|[acj])$/i;

/** Returns whether the key belongs to the slides. Pages that were opened from files have no common origin to name. */
export function passToSlides(key: string): boolean {
  if (!KEYS_OF_SLIDES.test(key)) return false;
  parent.postMessage({ key } satisfies PassedKey, location.protocol === 'file:' ? '*' : location.origin);
  return true;
}

/** Links open in a new tab. Even one within the page would end the projector view. */
export function keepLinksOut({ target }: MouseEvent): void {
  const link = (target as Element).closest('a');
  if (link && !link.download) link.target = '_blank';
}

/** Shows the book's program in place of the instructor's own. As in a participant's submission, no edit is saved. */
export async function showBooksProgram(cell: Cell): Promise<void> {
  const { original } = cell.source;
  const show = (): void => cell.draft.show(original, { ...SUBMITTED, waitsForRun: false });
  if (cell.text.peek() === original && !cell.store.latest.peek()) return show();
  cell.swapText(show);
  await cell.run({ trigger: 'typing' });
}
