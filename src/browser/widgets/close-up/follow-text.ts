/** Moves the picture along with the text. A `<Cue>` names the stop that the paragraph after it is about. */
import { narrow } from '../../base/dom/narrow.ts';

/** The paragraph that crosses this share of the window's height is the one being read. */
const READING_LINE = 0.4;

/** Marks each cued paragraph that the reader gets to, and calls `show` with its stop. Outside of them, there's none. */
export function followText(show: (stop: string | undefined) => void): void {
  let followed: HTMLElement | undefined;
  let wasPastAll = false;
  const follow = (): void => {
    // In a narrow window, the picture scrolls away with the text.
    const { cue, isPastAll = false } = narrow.matches ? {} : placeInText();
    if (cue === followed && isPastAll === wasPastAll) return;
    wasPastAll = isPastAll;
    followed?.removeAttribute('data-followed');
    cue?.setAttribute('data-followed', '');
    followed = cue;
    show(cue?.dataset['cue']);
  };
  follow();
  addEventListener('scroll', follow, { passive: true });
}

function placeInText(): { cue?: HTMLElement | undefined; isPastAll?: boolean } {
  // At the top of the page, the line starts above the text, so a new reader sees the whole picture play first.
  const line = Math.min(innerHeight * READING_LINE, scrollY * 2);
  const cues = [...document.querySelectorAll<HTMLElement>('main [data-cue]')];
  const boxOf = (cue?: HTMLElement): DOMRect | undefined => cue?.nextElementSibling?.getBoundingClientRect();
  const isPastAll = (boxOf(cues.at(-1))?.bottom ?? 0) < line;
  return isPastAll ? { isPastAll } : { cue: cues.findLast((cue) => (boxOf(cue)?.top ?? 0) <= line) };
}
