/**
 * Each move of a control changes the program's card: a line of code, the calls and the output. If the card is off the
 * screen, the browser may skip its layout and paint until the controls rest.
 */
import { effect, type ReadonlySignal, signal } from '@preact/signals';

/** Longer than the time between two moves of a slider that's being dragged. */
const REST_MS = 500;

export function skipCardWhileMoving(
  card: HTMLElement,
  figure: HTMLElement,
  isMoving: ReadonlySignal<boolean>,
): void {
  const isInView = signal(true);
  const isResting = signal(true);
  new IntersectionObserver((entries) => (isInView.value = entries.at(-1)?.isIntersecting ?? true)).observe(
    card,
  );
  effect(() => {
    if (isMoving.value) return void (isResting.value = false);
    const timer = setTimeout(() => (isResting.value = true), REST_MS);
    return () => clearTimeout(timer);
  });
  // Tab can't reach a card that's skipped.
  figure.addEventListener('keydown', ({ key }) => key === 'Tab' && (isResting.value = true));
  // The card keeps the height that it last had, so the page doesn't jump.
  card.style.containIntrinsicBlockSize = 'auto 0px';
  effect(() => {
    card.style.contentVisibility = isResting.value || isInView.value ? '' : 'hidden';
  });
}
