/**
 * Keeps Run and the start of the result on the screen while the reader types. If they're below the window's edge, they
 * stick to that edge together, over the end of the code. As the cursor gets closer, less of the result shows. Once only
 * Run is left, typing scrolls the page.
 *
 * Above a phone's keyboard, the card has `data-cramped`. The code and the dock then get half of the room each.
 */
import { narrow } from '../../base/dom/narrow.ts';

/** In px: enough for the sentence and a few lines, and the least that's worth showing. */
const SHOWN_MAX = 190;
const SHOWN_MIN = 24;
/** The line below the cursor stays free, too. */
const CURSOR_MARGIN = 24;
/** In px. A phone's keyboard leaves less of the window than this. */
const ROOMY = 520;
/** Monaco draws its cursor in a frame of its own, which may come after ours. */
const FOLLOWED_FRAMES = 2;

/** Returns a function that undoes it. */
export function dockResult(result: HTMLElement): () => void {
  const dock = new Dock(result);
  let frame = 0;
  let framesToFollow = FOLLOWED_FRAMES;
  const placeSoon = (): void => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(() => {
      if (framesToFollow > 0) dock.makeRoom();
      dock.place();
      if (--framesToFollow > 0) placeSoon();
    });
  };
  const followCursor = (): void => {
    framesToFollow = FOLLOWED_FRAMES;
    placeSoon();
  };
  const listening = new AbortController();
  const options = { signal: listening.signal, passive: true, capture: true };
  for (const type of ['scroll', 'transitionend']) addEventListener(type, placeSoon, options);
  // The focus moves before a click ends, so following the focus would move buttons away from under the finger.
  for (const type of ['keydown', 'keyup', 'input', 'paste', 'click'])
    addEventListener(type, followCursor, options);
  visualViewport?.addEventListener('resize', followCursor, options);
  visualViewport?.addEventListener('scroll', placeSoon, options);
  const sizes = new ResizeObserver(() => dock.place());
  for (const part of [dock.card, terminal()]) if (part) sizes.observe(part);
  placeSoon();
  return () => {
    listening.abort();
    sizes.disconnect();
    cancelAnimationFrame(frame);
    dock.release();
    dock.card.removeAttribute('data-cramped');
  };
}

class Dock {
  readonly card: HTMLElement;
  readonly #buttons: HTMLElement;
  readonly #result: HTMLElement;
  /** From the card's top. It's kept while the focus is on the buttons or the result, so that they hold still. */
  #cursorOffset = Number.POSITIVE_INFINITY;
  #isCramped = false;
  #lastOpened: Element | null;

  constructor(result: HTMLElement) {
    this.#result = result;
    this.card = result.closest('one-pod-cell') as HTMLElement;
    this.#buttons = this.card.querySelector('.go') as HTMLElement;
    this.#lastOpened = this.#opened;
  }

  /** Scrolls the page if the dock would cover the cursor. */
  makeRoom(): void {
    const cursor = cursorIn(this.card);
    this.#isCramped = this.card.toggleAttribute('data-cramped', !!cursor && hasKeyboard());
    if (!cursor || !this.#isWanted) return;
    const [{ top, bottom }, edge] = [cursor.getBoundingClientRect(), bottomEdge()];
    // The reader has scrolled away from the cursor.
    if (top > edge) return;
    const needed = this.#buttons.offsetHeight + (this.#isCramped ? this.#shownMax : 0);
    const missing = this.#highestTop(bottom) + needed - edge;
    const distance = Math.min(missing, top - topEdge());
    if (distance >= 1) scrollBy({ top: distance, behavior: 'instant' });
  }

  place(): void {
    const buttons = this.#buttons;
    const isNewlyOpened = this.#opened !== this.#lastOpened;
    this.#lastOpened = this.#opened;
    if (!this.#isWanted) {
      this.release();
      if (isNewlyOpened) this.#opened?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
      return;
    }
    const [{ top }, edge, ownTop] = [this.card.getBoundingClientRect(), bottomEdge(), this.#ownTop];
    const cursor = cursorIn(this.card)?.getBoundingClientRect();
    if (cursor) this.#cursorOffset = cursor.bottom - top;
    const cursorBottom = Math.min(top + this.#cursorOffset, ownTop);
    if (cursorBottom > edge) {
      this.release();
      return;
    }
    const parts = this.#parts.map((part) => [part, part.getBoundingClientRect().height] as const);
    const whole = parts.slice(1).reduce((sum, [, height]) => sum + height, 0);
    const room = Math.min(this.#shownMax, edge - this.#highestTop(cursorBottom) - buttons.offsetHeight);
    const dockTop = edge - buttons.offsetHeight - (room < SHOWN_MIN ? 0 : Math.min(whole, room));
    let inset = document.documentElement.clientHeight - dockTop;
    for (const [part, height] of parts) stick(part, (inset -= height));
    buttons.toggleAttribute('data-raised', dockTop < ownTop - 1);
  }

  release(): void {
    for (const part of this.#parts) stick(part, undefined);
    this.#buttons.removeAttribute('data-raised');
  }

  /** Near the code's end, the dock begins right below it, so that it cuts neither the fold nor the calls in half. */
  #highestTop(cursorBottom: number): number {
    const { bottom } = (this.card.querySelector('.text') as Element).getBoundingClientRect();
    if (bottom - cursorBottom > 2 * CURSOR_MARGIN) return cursorBottom + CURSOR_MARGIN;
    return cursorBottom > bottom ? this.#ownTop : bottom;
  }

  get #parts(): HTMLElement[] {
    return [this.#buttons, ...this.card.querySelectorAll<HTMLElement>('.go ~ .type-problem'), this.#result];
  }

  /** What one of the buttons has opened. It may be too tall for the dock. */
  get #opened(): Element | null {
    return this.card.querySelector('.tools, .panel, .runtime-choices');
  }

  /** A result that's beside its code in a wide window only docks above a keyboard. */
  get #isWanted(): boolean {
    return !this.#opened && (this.#isCramped || !this.#result.closest('.beside'));
  }

  /** Where the buttons begin if they aren't docked. */
  get #ownTop(): number {
    const above = [...this.card.querySelectorAll('.card > :is(.text, .calls)')];
    return Math.max(...above.flatMap((part) => [...part.getClientRects()].map(({ bottom }) => bottom)));
  }

  get #shownMax(): number {
    if (!this.#isCramped) return SHOWN_MAX;
    return Math.max(0, (bottomEdge() - topEdge()) / 2 - this.#buttons.offsetHeight);
  }
}

function stick(part: HTMLElement, bottom: number | undefined): void {
  part.toggleAttribute('data-docked', bottom !== undefined);
  part.style.setProperty('inset-block-end', bottom === undefined ? null : `${bottom}px`);
}

/** The cursor's line, or another focused element that the dock could cover. */
function cursorIn(card: HTMLElement): Element | undefined {
  const focused = card.querySelector(':is(.text, .calls) :focus');
  if (!focused) return undefined;
  const node = focused.matches('.cm-content') ? getSelection()?.focusNode : undefined;
  const line = (node instanceof Element ? node : node?.parentElement)?.closest('.cm-line');
  return line ?? focused.closest('.monaco-editor')?.querySelector('.cursor') ?? focused;
}

/** Some browsers shrink the window for their keyboard, and others cover it. */
function hasKeyboard(): boolean {
  const { height = innerHeight, scale = 1 } = visualViewport ?? {};
  return narrow.matches && height * scale < ROOMY && matchMedia('(any-pointer: coarse)').matches;
}

const terminal = (): HTMLElement | null => document.getElementById('terminal');

/** Where the header and the pinned picture end. */
function topEdge(): number {
  const padding = Number.parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop);
  return Math.max(padding || 0, visualViewport?.offsetTop ?? 0);
}

/** Where a phone's keyboard or the terminal begins, or else the window ends. */
function bottomEdge(): number {
  const { clientHeight, dataset, style } = document.documentElement;
  const keyboard = 'keyboard' in dataset ? Number.parseFloat(style.getPropertyValue('--keyboard-block')) : 0;
  return Math.min(clientHeight - keyboard, terminal()?.getClientRects()[0]?.top ?? clientHeight);
}
