/**
 * Tracks whether the reader is using a picture. A screen reader scrolls the page as it reads, so the scroll
 * position alone doesn't say where its user is.
 */
import { type ReadonlySignal, signal } from '@preact/signals';

/** Returns a signal that's true while `figure` has the focus, until the reader scrolls by hand. */
export function trackPictureFocus(figure: HTMLElement): ReadonlySignal<boolean> {
  const isInUse = signal(figure.matches(':focus-within'));
  const leave = (): void => void (isInUse.value = false);
  for (const type of ['focusin', 'click', 'input', 'keydown'])
    figure.addEventListener(type, () => (isInUse.value = true));
  figure.addEventListener('focusout', leave);
  for (const type of ['wheel', 'touchmove', 'pointerdown']) addEventListener(type, leave, { passive: true });
  addEventListener('keydown', (event) => isScrollKey(event) && leave());
  return isInUse;
}

function isScrollKey({ key, target, defaultPrevented }: KeyboardEvent): boolean {
  const usesKey = (target as Element).matches(key === ' ' ? 'button, input, select' : 'input, select');
  return /^(Page|Arrow(Up|Down)|Home|End| )/.test(key) && !defaultPrevented && !usesKey;
}
