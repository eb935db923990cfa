/**
 * Keeps the story's current scene in sync with the scroll position. The page scrolls normally, and the
 * current scene is the section that's being read.
 */
import { type Signal, signal as signalOf } from '@preact/signals';

/**
 * How long a scroll started by `goTo` may take. Until then, the sections that pass by don't change the scene.
 */
const AUTO_SCROLL_MS = 900;
/** A section becomes the current scene when its top passes this fraction of the text area's height. */
const READING_LINE = 0.5;

/** How much of the visible text stays on screen after `scrollToMoreText`, in px. */
const OVERLAP = 48;
/** The empty space at the end of a scene's text, in px. */
const MARGIN = 12;

export class SceneScroller {
  /** Whether the current scene's text continues below the viewport. */
  readonly hasMoreText = signalOf(false);
  readonly #root: HTMLElement;
  readonly #scene: Signal<string>;
  #autoScrollTimer: ReturnType<typeof setTimeout> | undefined;
  #destination = '';
  /**
   * The current scene's section and its last measured offset, used to hold it in place when the layout
   * shifts.
   */
  #anchor: { readonly section: HTMLElement; readonly top: number } | undefined;

  /** Watches the sections in `root` that have `data-scene`, and updates `scene` until `signal` aborts. */
  constructor(root: HTMLElement, scene: Signal<string>, signal: AbortSignal) {
    this.#root = root;
    this.#scene = scene;
    addEventListener('scroll', () => this.#autoScrollTimer === undefined && this.#updateCurrentScene(), {
      passive: true,
      signal,
    });
    const sizes = new ResizeObserver(() =>
      // Correct the scroll position when a scene's height changes, such as when its text is updated.
      this.#autoScrollTimer === undefined ? this.#stayInPlace() : this.goTo(this.#destination),
    );
    for (const part of root.querySelectorAll('.scene, [data-part="run"]')) sizes.observe(part);
    signal.addEventListener('abort', () => sizes.disconnect());
    this.#updateCurrentScene();
  }

  /** Scrolls to the element `#scene-<id>`, and makes it the current scene if it is one. */
  goTo(id: string): void {
    const section = document.getElementById(`scene-${id}`);
    if (!section) return;
    const isNear = Math.abs(section.getBoundingClientRect().top) < 2 * innerHeight;
    if (section.dataset['scene']) this.#scene.value = id;
    this.#destination = id;
    clearTimeout(this.#autoScrollTimer);
    this.#autoScrollTimer = setTimeout(() => {
      this.#autoScrollTimer = undefined;
      this.#updateCurrentScene();
    }, AUTO_SCROLL_MS);
    section.scrollIntoView({ block: 'start', behavior: isNear ? behavior() : 'instant' });
    this.#measure();
  }

  /** Scrolls further through the current scene's text. Returns false if its end is already visible. */
  scrollToMoreText(): boolean {
    const { hidden, room } = this.#measureUnreadText();
    if (hidden <= 0) return false;
    const section = document.getElementById(`scene-${this.#scene.peek()}`);
    if (this.#autoScrollTimer !== undefined) section?.scrollIntoView({ block: 'start', behavior: 'instant' });
    clearTimeout(this.#autoScrollTimer);
    this.#autoScrollTimer = undefined;
    scrollBy({ top: Math.min(hidden + OVERLAP / 2, room - OVERLAP), behavior: behavior() });
    return true;
  }

  /**
   * Measures how much of the scene's text is below the viewport (`hidden`), and the text area's height
   * (`room`).
   */
  #measureUnreadText(): { hidden: number; room: number } {
    const section = document.getElementById(`scene-${this.#scene.peek()}`);
    const end = section?.querySelector('[data-part="run"]');
    if (!section || !end) return { hidden: 0, room: 0 };
    const paddingOf = (element: Element, side: 'scrollMarginTop' | 'scrollPaddingTop'): number =>
      Number.parseFloat(getComputedStyle(element)[side]) || 0;
    const top =
      paddingOf(section, 'scrollMarginTop') + paddingOf(document.documentElement, 'scrollPaddingTop');
    const bottom = innerHeight - (this.#root.querySelector('.ruler')?.clientHeight ?? 0);
    // While `goTo` is scrolling, measure as if the section had already arrived.
    const ahead = this.#autoScrollTimer === undefined ? 0 : section.getBoundingClientRect().top - top;
    return {
      hidden: Math.floor(end.getBoundingClientRect().bottom - ahead - bottom - MARGIN),
      room: bottom - top,
    };
  }

  #stayInPlace(): void {
    const { section, top = 0 } = this.#anchor ?? {};
    if (section && !section.hidden && section.offsetTop !== top)
      scrollBy({ top: section.offsetTop - top, behavior: 'instant' });
    this.#measure();
  }

  #measure(): void {
    const section = this.#root.querySelector<HTMLElement>(`.scene#scene-${this.#scene.peek()}`);
    this.#anchor = section ? { section, top: section.offsetTop } : undefined;
    this.hasMoreText.value = this.#measureUnreadText().hidden > 0;
  }

  #updateCurrentScene(): void {
    const sections = [...this.#root.querySelectorAll<HTMLElement>('section[data-scene]:not([hidden])')];
    // On a phone, the picture covers the top of the window.
    const covered = Number.parseFloat(getComputedStyle(sections[1] ?? this.#root).scrollMarginTop) || 0;
    const line = covered + (innerHeight - covered) * READING_LINE;
    const current = sections.findLast((section) => section.getBoundingClientRect().top <= line);
    this.#scene.value = current?.dataset['scene'] ?? 'title';
    this.#measure();
  }
}

const behavior = (): ScrollBehavior =>
  matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : 'smooth';
