/**
 * Preserves what the reader typed or clicked on the first screen before the page's script loaded. Story.astro
 * records the click in `data-pressed`.
 */

/**
 * Captures the early input. Call this before rerendering `screen`, and call the returned function afterward
 * to replay the input.
 */
export function captureEarlyInput(screen: HTMLElement): () => void {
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
