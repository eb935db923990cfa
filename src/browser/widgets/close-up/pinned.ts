/**
 * In a narrow window, the picture is pinned above the text, or next to it. This sets the attributes on `<html>` that
 * place.css reads: `data-picture` is `large`, `folded` or `editing`, `data-picture-away` says that it has scrolled away, and
 * `data-scrolled` hides the header.
 */
import { signal } from '@preact/signals';
import { narrow } from '../../base/dom/narrow.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import { PHONE_QUERY, scrollToCode } from './scroll-to-code.ts';

/** How far the page must scroll in one direction, in px, before the header hides or reappears. */
const HEADER_TOGGLE_PX = 48;
const root = document.documentElement;

/**
 * Sets up the pinned picture. Returns a function that shrinks the picture and scrolls to the card's code.
 * With `staysOpen`, editing doesn't shrink the picture, which suits a card that has no output of its own.
 */
export function pinPicture(
  place: HTMLElement,
  card: HTMLElement,
  store: PageStore,
  { staysOpen = false } = {},
): () => void {
  const open = place.querySelector('.open-picture') as HTMLElement;
  // `showLinkedCode` may have shrunk the picture before this module loaded.
  const size = signal<'pinned' | 'large' | 'folded' | 'editing'>(
    root.dataset['picture'] === 'editing' ? 'editing' : 'pinned',
  );
  const close = (): void => void (size.peek() === 'large' && (size.value = 'pinned'));

  open.addEventListener('click', () => (size.value = size.peek() === 'pinned' ? 'large' : 'pinned'));
  place.querySelector('.fold-picture')?.addEventListener('click', () => {
    size.value = 'folded';
    open.focus({ preventScroll: true });
  });
  place.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape' || size.peek() !== 'large' || place.querySelector('.close-up-menu > div')) return;
    close();
    open.focus({ preventScroll: true });
  });
  narrow.addEventListener('change', close);

  // While the reader edits on a phone, only the caption stays. A tap on it brings the picture back, as does reading on.
  const phone = matchMedia(PHONE_QUERY);
  const makeRoom = (): void =>
    void (!staysOpen && phone.matches && size.peek() === 'pinned' && (size.value = 'editing'));
  const stopEditing = (): void => void (size.peek() === 'editing' && (size.value = 'pinned'));
  const noteEdit = (): void => void (card.querySelector(':is(.code, .editor) :focus') && makeRoom());
  for (const type of ['click', 'input']) card.addEventListener(type, noteEdit);
  noteEdit();
  // Selecting a later step in the card's list asks for its picture.
  card.addEventListener('click', ({ target }) => {
    if ((target as Element).closest('.step-row [aria-pressed]')) size.value = 'pinned';
  });
  phone.addEventListener('change', stopEditing);
  new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting || stopEditing(), {
    rootMargin: '-25% 0px',
  }).observe(card);

  store.isMapOpen.subscribe((isOpen) => {
    close();
    if (isOpen) root.removeAttribute('data-scrolled');
  });

  size.subscribe((now) => {
    // Folding changes the picture's height, so scroll to keep the text in place.
    const text = document.getElementById('try-it');
    const top = narrow.matches && scrollY > 0 ? text?.getBoundingClientRect().top : undefined;
    root.dataset['picture'] = now;
    if (text && top !== undefined) scrollBy(0, text.getBoundingClientRect().top - top);
    open.ariaExpanded = `${now === 'large'}`;
    open.ariaLabel = now === 'folded' || now === 'editing' ? 'Unfold the picture' : 'Enlarge the picture';
  });

  new IntersectionObserver((entries) =>
    root.toggleAttribute('data-picture-away', !entries.at(-1)?.isIntersecting),
  ).observe(place);

  const uncoverFocus = (): void => {
    const focused = document.activeElement;
    if (!narrow.matches || !focused?.closest('main') || place.contains(focused) || focused.matches('main'))
      return;
    close();
    const node = focused.matches('.cm-content') ? getSelection()?.focusNode : focused;
    const part = (node instanceof Element ? node : node?.parentElement)?.closest('.cm-line') ?? focused;
    const [box, picture] = [part.getBoundingClientRect(), place.getBoundingClientRect()];
    const isCovered = box.top < picture.bottom && box.bottom > 0 && box.right > picture.left + 1;
    // Scroll the focused element out from under the picture, unless it's too tall to fit below it.
    if (isCovered && box.height < innerHeight - picture.bottom && picture.top < box.bottom)
      scrollBy(0, box.top - picture.bottom - 8);
  };
  document.addEventListener('input', () => requestAnimationFrame(uncoverFocus));
  // Only react to Tab and to keys in an editor. Other keys scroll the page on purpose.
  document.addEventListener('keyup', ({ key, target }) => {
    if (key === 'Tab' || (target as HTMLElement).isContentEditable) uncoverFocus();
  });

  hideHeaderWhileReading(store);
  return () => {
    close();
    makeRoom();
    scrollToCode(card);
  };
}

function hideHeaderWhileReading({ isMapOpen }: PageStore): void {
  let turnedAt = scrollY;
  addEventListener(
    'scroll',
    () => {
      const isHidden = root.hasAttribute('data-scrolled');
      const against = isHidden ? turnedAt - scrollY : scrollY - turnedAt;
      if (against > 0 && against < HEADER_TOGGLE_PX && scrollY > 0) return;
      turnedAt = scrollY;
      if (against > 0) root.toggleAttribute('data-scrolled', !isHidden && !isMapOpen.peek());
    },
    { passive: true },
  );
}
