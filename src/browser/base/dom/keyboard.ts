/**
 * Tracks a phone's keyboard, which covers the page without resizing it. While it's open, `<html>` has
 * `data-keyboard`, the heights `--keyboard-block` and `--visible-block`, and the offset `--visible-top`.
 */

/** The smallest loss of height, in px, that counts as a keyboard. A browser's toolbars take less. */
const KEYBOARD_MIN = 120;
/** Room for one more line around the cursor, in px. */
const MARGIN = 24;

/**
 * Starts tracking the on-screen keyboard, and keeps the editor's cursor above it. Safe to call repeatedly.
 */
export function followKeyboard(): void {
  if (!matchMedia('(any-pointer: coarse)').matches) return;
  visualViewport?.addEventListener('scroll', measureKeyboard);
  visualViewport?.addEventListener('resize', uncoverCursor);
  document.addEventListener('selectionchange', uncoverCursor);
  uncoverCursor();
}

/**
 * Updates the attribute and CSS variables on `<html>`. Returns the bottom edge of the visible area, or
 * undefined if the keyboard is closed.
 */
function measureKeyboard(): number | undefined {
  const root = document.documentElement;
  const { height = root.clientHeight, offsetTop = 0, scale = 1 } = visualViewport ?? {};
  if (!root.toggleAttribute('data-keyboard', root.clientHeight - height * scale > KEYBOARD_MIN)) {
    root.style.removeProperty('--visible-top');
    return undefined;
  }
  root.style.setProperty('--keyboard-block', `${Math.max(0, root.clientHeight - height - offsetTop)}px`);
  root.style.setProperty('--visible-block', `${height}px`);
  root.style.setProperty('--visible-top', `${offsetTop}px`);
  return offsetTop + height;
}

function uncoverCursor(): void {
  const edge = measureKeyboard();
  if (edge === undefined) return;
  const node = getSelection()?.focusNode;
  const line = (node instanceof Element ? node : node?.parentElement)?.closest('.cm-line');
  if (!line) return;
  line.scrollIntoView({ block: 'nearest' });
  scrollBy(0, Math.max(0, line.getBoundingClientRect().bottom + MARGIN - edge));
}
