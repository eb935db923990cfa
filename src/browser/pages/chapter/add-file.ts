/** The button "Add scheduler.ts". As with a step's what-if, the reader presses it, or scrolls past it. */
import type { Signal } from '@preact/signals';
import { middleOfText } from '../../widgets/close-up/middle-of-text.ts';

/** How far the reader has to scroll, in px, if the button starts out above the middle of the window. */
const SCROLL_MIN = 80;

/** @param onAdd called when the reader adds the file, but not if the page opens further down */
export function connectAddButton(
  button: HTMLButtonElement,
  isAdded: Signal<boolean>,
  onAdd: () => void,
): void {
  const isPast = (): boolean =>
    scrollY > SCROLL_MIN && button.getBoundingClientRect().bottom < middleOfText();
  const set = (adds: boolean): void => {
    if (adds === isAdded.peek()) return;
    isAdded.value = adds;
    if (adds && button.getBoundingClientRect().top > 0) onAdd();
  };
  let wasPast = isPast();
  isAdded.value ||= wasPast;
  addEventListener(
    'scroll',
    () => {
      // The projector view hides the text, and always shows the card's run.
      if (isPast() === wasPast || !button.offsetParent) return;
      wasPast = !wasPast;
      set(wasPast);
    },
    { passive: true },
  );
  button.addEventListener('click', () => set(!isAdded.peek()));
  isAdded.subscribe((is) => {
    button.firstElementChild?.replaceChildren(is ? 'Take out' : 'Add');
    button.parentElement?.toggleAttribute('data-waiting', !is);
  });
}
