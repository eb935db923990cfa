/** Keeps what the reader typed or pressed on the first screen before the page's script came. Story.astro notes the press. */

/** Call this before the first screen is drawn again, and its result afterward. */
export function takeEarlyInput(screen: HTMLElement): () => void {
  const before = screen.querySelector('textarea');
  const hadFocus = before === document.activeElement;
  screen.onclick = null;
  return () => {
    const field = screen.querySelector('textarea');
    if (field && before && before.value !== field.value) {
      field.value = before.value;
      field.dispatchEvent(new Event('input'));
    }
    if (hadFocus) field?.focus({ preventScroll: true });
    const buttons = [...screen.querySelectorAll('button')];
    buttons.find(({ textContent }) => textContent === screen.dataset['pressed'])?.click();
  };
}
