/** Moves the picture along with the text. A `<Cue>` names the stop that the paragraph after it is about. */
import { narrow } from '../../base/dom/narrow.ts';

/** The paragraph that crosses this share of the window's height is the one being read. */
const READING_LINE = 0.4;
const GOAL_LINE = 0.6;

/**
 * Marks each cued paragraph that the reader gets to, and calls `show` with its stop. After the last one, there's none.
 * @param onExplained called when the reader gets to "Try it"
 */
export function followText(show: (stop: string | undefined) => void, onExplained: () => void): void {
  let followed: HTMLElement | undefined;
  let wasPastAll = false;
  const follow = (): void => {
    if ((document.getElementById('try-it')?.getBoundingClientRect().top ?? 0) < innerHeight * GOAL_LINE)
      onExplained();
    // In a narrow window, the picture scrolls away with the text.
    const { cue, isPastAll = false } = narrow.matches ? {} : placeInText();
    if (cue === followed && isPastAll === wasPastAll) return;
    wasPastAll = isPastAll;
    followed?.removeAttribute('data-followed');
    cue?.setAttribute('data-followed', '');
    followed = cue;
    if (cue || isPastAll) show(cue?.dataset['cue']);
  };
  follow();
  addEventListener('scroll', follow, { passive: true });
}

function placeInText(): { cue?: HTMLElement | undefined; isPastAll?: boolean } {
  // At the top of the page, the line starts above the text, so the picture waits while the reader is on the question.
  const line = Math.min(innerHeight * READING_LINE, scrollY * 2);
  const cues = [...document.querySelectorAll<HTMLElement>('main [data-cue]:not(.what-if:not(.asked) *)')];
  const boxOf = (cue?: HTMLElement): DOMRect | undefined => cue?.nextElementSibling?.getBoundingClientRect();
  const isPastAll = (boxOf(cues.at(-1))?.bottom ?? 0) < line;
  return isPastAll ? { isPastAll } : { cue: cues.findLast((cue) => (boxOf(cue)?.top ?? 0) <= line) };
}
