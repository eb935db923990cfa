/**
 * Keeps the start of a result on the screen while the reader types. If it's below the window's edge, it sticks to that
 * edge, over the end of the code. It never covers the cursor's line, and the editor doesn't move.
 */

/** In px: enough for the sentence and a few lines, and the least that's worth showing. */
const SHOWN_MAX = 190;
const SHOWN_MIN = 40;
/** The line below the cursor stays free, too. */
const CURSOR_MARGIN = 24;

/** Returns a function that undoes it. */
export function dockResult(result: HTMLElement): () => void {
  const card = result.parentElement as HTMLElement;
  const buttons = card.querySelector<HTMLElement>(':scope > .go');
  /** From the card's top. It's kept while the focus is on the buttons or the result, so that they hold still. */
  let cursorOffset = Number.POSITIVE_INFINITY;

  const place = (): void => {
    const { top } = card.getBoundingClientRect();
    const cursor = cursorIn(card)?.getBoundingClientRect();
    if (cursor) cursorOffset = cursor.bottom - top;
    const covered = coveredHeight();
    const room = document.documentElement.clientHeight - covered - top - cursorOffset - CURSOR_MARGIN;
    const shown = Math.min(result.offsetHeight, SHOWN_MAX, room);
    const isDocked =
      shown >= Math.min(SHOWN_MIN, result.offsetHeight) && !card.querySelector('.tools, .panel');
    const hasButtons = isDocked && shown + (buttons?.offsetHeight ?? 0) <= room;
    stick(result, isDocked ? covered + shown - result.offsetHeight : undefined);
    stick(buttons, hasButtons ? covered + shown : undefined);
  };

  let frame = 0;
  const placeSoon = (): void => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(place);
  };
  const listening = new AbortController();
  const options = { signal: listening.signal, passive: true, capture: true };
  for (const type of ['scroll', 'resize']) addEventListener(type, placeSoon, options);
  for (const type of ['keydown', 'keyup', 'click']) card.addEventListener(type, placeSoon, options);
  visualViewport?.addEventListener('resize', placeSoon, options);
  const sizes = new ResizeObserver(place);
  sizes.observe(card);
  return () => {
    listening.abort();
    sizes.disconnect();
    cancelAnimationFrame(frame);
    for (const part of [result, buttons]) stick(part, undefined);
  };
}

function stick(part: HTMLElement | null, bottom: number | undefined): void {
  part?.toggleAttribute('data-docked', bottom !== undefined);
  part?.style.setProperty('inset-block-end', bottom === undefined ? null : `${bottom}px`);
}

/** The cursor's line, or another focused element that the result could cover. */
function cursorIn(card: HTMLElement): Element | undefined {
  const focused = card.querySelector(':is(.text, .calls) :focus');
  if (!focused) return undefined;
  const node = focused.matches('.cm-content') ? getSelection()?.focusNode : undefined;
  const line = (node instanceof Element ? node : node?.parentElement)?.closest('.cm-line');
  return line ?? focused.closest('.monaco-editor')?.querySelector('.cursor') ?? focused;
}

/** How much of the window's bottom is behind a phone's keyboard or the terminal. */
function coveredHeight(): number {
  const root = document.documentElement;
  if (root.hasAttribute('data-keyboard'))
    return Number.parseFloat(root.style.getPropertyValue('--keyboard-block'));
  // The page's scroll padding leaves 8 px above the terminal.
  return Math.max(0, Number.parseFloat(getComputedStyle(root).scrollPaddingBottom) - 8) || 0;
}
