/** Shows a card's task and code in a narrow window, where the picture and the controls would fill the screen. */
import { narrow } from '../../base/dom/narrow.ts';

/** Matches windows in which the pinned picture shrinks to its caption while the reader edits. */
export const PHONE_QUERY = '(width < 36rem)';

export function scrollToCode(card: Element): void {
  // Wait a frame, because the browser first follows the link to the card's top.
  if (narrow.matches)
    requestAnimationFrame(() =>
      (card.querySelector('.tasks') ?? card).scrollIntoView({ behavior: 'instant' }),
    );
}

/** If a link from another page has led to this card, shows its code and its Run button. */
export function showLinkedCode(card: Element): void {
  if (!narrow.matches || location.hash !== `#${card.id}`) return;
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  // After a reload or Back, the browser restores the reader's own position.
  if (visit?.type !== 'navigate') return;
  if (matchMedia(PHONE_QUERY).matches) document.documentElement.dataset['picture'] = 'editing';
  // Until the page has loaded, the browser keeps scrolling to the card's top.
  addEventListener('load', () => {
    scrollToCode(card);
    requestAnimationFrame(() =>
      card.querySelector('.go')?.scrollIntoView({ block: 'nearest', behavior: 'instant' }),
    );
  });
}
