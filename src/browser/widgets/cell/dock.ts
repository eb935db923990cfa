/**
 * Keeps the Run button and the top of the result visible while the reader types, by sticking them to the
 * bottom of the window as a "dock" that overlaps the code. The dock shrinks as the cursor approaches it. Once
 * it only has room for an error message, typing scrolls the page.
 * While a phone's keyboard is open, the card has `data-cramped`, and the code and the dock each get half the
 * room.
 */
import { narrow } from '../../base/dom/narrow.ts';
import { cursorIn } from './cursor.ts';

/**
 * The maximum and minimum height of the docked result, in px. The maximum fits its summary and a few lines.
 */
const SHOWN_MAX = 190;
const SHOWN_MIN = 24;
/** The height of an error message with two lines, in px. Typing always leaves that much room for the result. */
const ERROR_ROOM = 72;
/** The gap between the cursor and the dock, in px, which keeps the next line visible. */
const CURSOR_MARGIN = 24;
/** The height of a card's tabs and first lines, in px. */
const FIRST_LINES = 100;
/** On a phone, a viewport shorter than this many px means that the keyboard is open. */
const KEYBOARD_VIEWPORT_MAX = 520;
/**
 * How many animation frames to track the cursor after input. Monaco may only move its cursor after our first
 * frame.
 */
const FOLLOWED_FRAMES = 2;

/** Starts docking a card's result. Returns a cleanup function. */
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
  // Don't listen for focus events. They fire before a click ends, so the button would move away mid-click.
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
  /**
   * The cursor's distance from the card's top. It keeps its last value while the dock has the focus, so that
   * the dock holds still.
   */
  #cursorOffset: number | undefined;
  #isCramped = false;
  #lastOpened: Element | null;

  constructor(result: HTMLElement) {
    this.#result = result;
    this.card = result.closest('one-pod-cell') as HTMLElement;
    this.#buttons = this.card.querySelector('.go') as HTMLElement;
    this.#lastOpened = this.#openPanel;
  }

  /** Scrolls the page if the dock would cover the cursor. */
  makeRoom(): void {
    const cursor = cursorIn(this.card);
    this.#isCramped = this.card.toggleAttribute('data-cramped', !!cursor && hasKeyboard());
    if (!cursor || !this.#shouldDock) return;
    const [{ top, bottom }, edge] = [cursor.getBoundingClientRect(), bottomEdge()];
    // The reader has scrolled away from the cursor.
    if (top > edge) return;
    const needed = this.#buttons.offsetHeight + (this.#isCramped ? this.#shownMax : ERROR_ROOM);
    const missing = this.#highestTop(bottom) + needed - edge;
    const distance = Math.min(missing, top - topEdge());
    if (distance >= 1) scrollBy({ top: distance, behavior: 'instant' });
  }

  place(): void {
    const buttons = this.#buttons;
    const isNewlyOpened = this.#openPanel !== this.#lastOpened;
    this.#lastOpened = this.#openPanel;
    if (!this.#shouldDock) {
      this.release();
      if (isNewlyOpened) this.#openPanel?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
      return;
    }
    const [{ top }, edge, undockedTop] = [this.card.getBoundingClientRect(), bottomEdge(), this.#undockedTop];
    const cursor = cursorIn(this.card)?.getBoundingClientRect();
    if (cursor) this.#cursorOffset = cursor.bottom - top;
    const cursorBottom = Math.min(top + (this.#cursorOffset ?? this.#offsetWithoutCursor), undockedTop);
    if (cursorBottom > edge) {
      this.release();
      return;
    }
    const parts = this.#parts.map((part) => [part, part.getBoundingClientRect().height] as const);
    const whole = parts.slice(1).reduce((sum, [, height]) => sum + height, 0);
    const room = Math.min(this.#shownMax, edge - this.#highestTop(cursorBottom) - buttons.offsetHeight);
    const dockTop = this.#avoidCalls(
      edge - buttons.offsetHeight - (room < SHOWN_MIN ? 0 : Math.min(whole, room)),
    );
    let inset = document.documentElement.clientHeight - dockTop;
    for (const [part, height] of parts) stick(part, (inset -= height));
    buttons.toggleAttribute('data-raised', dockTop < undockedTop - 1);
  }

  release(): void {
    for (const part of this.#parts) stick(part, undefined);
    this.#buttons.removeAttribute('data-raised');
  }

  /**
   * Returns the highest y position at which the dock may start. Near the code's end, it starts right below
   * the code, so that it doesn't half cover the fold button or the calls.
   */
  #highestTop(cursorBottom: number): number {
    const { bottom } = (this.card.querySelector('.text') as Element).getBoundingClientRect();
    if (bottom - cursorBottom > 2 * CURSOR_MARGIN) return cursorBottom + CURSOR_MARGIN;
    return cursorBottom > bottom ? this.#undockedTop : bottom;
  }

  /** Moves a y position that would cut through the list of calls to the top of that list. */
  #avoidCalls(y: number): number {
    const calls = this.card.querySelector('.card > .calls > ul')?.getBoundingClientRect();
    return calls && y > calls.top && y < calls.bottom - 1 ? calls.top : y;
  }

  get #parts(): HTMLElement[] {
    return [
      this.#buttons,
      ...this.card.querySelectorAll<HTMLElement>('.go ~ :is(.rule-boxes, .type-problem)'),
      this.#result,
    ];
  }

  /** Before the reader has been in the editor, only a verdict is docked, below the card's first lines. */
  get #offsetWithoutCursor(): number {
    return this.#result.querySelector('.output > .verdict') ? FIRST_LINES : Number.POSITIVE_INFINITY;
  }

  /** The open Tools row or panel, if any. These may be too tall to dock. */
  get #openPanel(): Element | null {
    return this.card.querySelector('.tools, .panel');
  }

  /**
   * Whether to dock now. An open panel prevents it, and in the `.beside` layout it only happens above a
   * phone's keyboard.
   */
  get #shouldDock(): boolean {
    return !this.#openPanel && (this.#isCramped || !this.#result.closest('.beside'));
  }

  /** The y position of the buttons when they aren't docked. */
  get #undockedTop(): number {
    const above = [...this.card.querySelectorAll('.card > :is(.text, .calls)')];
    return Math.max(...above.flatMap((part) => [...part.getClientRects()].map(({ bottom }) => bottom)));
  }

  get #shownMax(): number {
    // If a verdict says all there is to say, leave the room to the code.
    const rest = this.#result.querySelector('[data-suffices] + *')?.getBoundingClientRect();
    if (!this.#isCramped) return rest ? rest.top - this.#result.getBoundingClientRect().top : SHOWN_MAX;
    return Math.max(0, (bottomEdge() - topEdge()) / 2 - this.#buttons.offsetHeight);
  }
}

function stick(part: HTMLElement, bottom: number | undefined): void {
  part.toggleAttribute('data-docked', bottom !== undefined);
  part.style.setProperty('inset-block-end', bottom === undefined ? null : `${bottom}px`);
}

/**
 * Guesses whether a phone's keyboard is open. Uses the visual viewport, because only some browsers resize the
 * window.
 */
function hasKeyboard(): boolean {
  const { height = innerHeight, scale = 1 } = visualViewport ?? {};
  return (
    narrow.matches && height * scale < KEYBOARD_VIEWPORT_MAX && matchMedia('(any-pointer: coarse)').matches
  );
}

const terminal = (): HTMLElement | null => document.getElementById('terminal');

/** Returns the top of the usable viewport, below the header and the pinned picture. */
function topEdge(): number {
  const padding = Number.parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop);
  return Math.max(padding || 0, visualViewport?.offsetTop ?? 0);
}

/** Returns the bottom of the usable viewport, above a phone's keyboard and the terminal. */
function bottomEdge(): number {
  const { clientHeight, dataset, style } = document.documentElement;
  const keyboard = 'keyboard' in dataset ? Number.parseFloat(style.getPropertyValue('--keyboard-block')) : 0;
  const box = terminal()?.getClientRects()[0];
  // A terminal in the right column doesn't cover the card.
  return Math.min(clientHeight - keyboard, box?.left === 0 ? box.top : clientHeight);
}
