/** Ties the scene to the scroll position. The page scrolls as usual, and the scene is the section that's being read. */
import { type Signal, signal as signalOf } from '@preact/signals';

/** How long a scroll that we started may take. Meanwhile, the sections that fly by don't count. */
const TRIP_MS = 900;
/** The reading line, as a share of the height that the text has. */
const READING_LINE = 0.5;

/** How much of the text that's in view stays there when the reader pages on, in px. */
const OVERLAP = 48;
/** The empty space at the end of a scene's text, in px. */
const MARGIN = 12;

export class SceneScroller {
  /** Whether the scene's text goes on below the window. */
  readonly hasMoreText = signalOf(false);
  readonly #root: HTMLElement;
  readonly #scene: Signal<string>;
  #trip: ReturnType<typeof setTimeout> | undefined;
  #destination = '';
  /** The current scene's section, and where it began on the page when we last looked. */
  #anchor: { readonly section: HTMLElement; readonly top: number } | undefined;

  /** Follows the sections in `root` that have `data-scene`. */
  constructor(root: HTMLElement, scene: Signal<string>, signal: AbortSignal) {
    this.#root = root;
    this.#scene = scene;
    addEventListener('scroll', () => this.#trip === undefined && this.#look(), { passive: true, signal });
    const sizes = new ResizeObserver(() =>
      // Leaving a scene can undo its intervention, which shortens its text and moves the scenes below.
      this.#trip === undefined ? this.#stayInPlace() : this.goTo(this.#destination),
    );
    for (const part of root.querySelectorAll('.scene, [data-part="run"]')) sizes.observe(part);
    signal.addEventListener('abort', () => sizes.disconnect());
    this.#look();
  }

  /** `id` is a scene's, or that of another element with an id of the form `scene-ID`. */
  goTo(id: string): void {
    const section = document.getElementById(`scene-${id}`);
    if (!section) return;
    const isNear = Math.abs(section.getBoundingClientRect().top) < 2 * innerHeight;
    if (section.dataset['scene']) this.#scene.value = id;
    this.#destination = id;
    clearTimeout(this.#trip);
    this.#trip = setTimeout(() => {
      this.#trip = undefined;
      this.#look();
    }, TRIP_MS);
    section.scrollIntoView({ block: 'start', behavior: isNear ? behavior() : 'instant' });
    this.#measure();
  }

  /** Scrolls on through the scene's text. False if it's all been in view. */
  readOn(): boolean {
    const { hidden, room } = this.#unread();
    if (hidden <= 0) return false;
    const section = document.getElementById(`scene-${this.#scene.peek()}`);
    if (this.#trip !== undefined) section?.scrollIntoView({ block: 'start', behavior: 'instant' });
    clearTimeout(this.#trip);
    this.#trip = undefined;
    scrollBy({ top: Math.min(hidden + OVERLAP / 2, room - OVERLAP), behavior: behavior() });
    return true;
  }

  /** The height of the scene's text that's still below the window, and of the room that the text has. */
  #unread(): { hidden: number; room: number } {
    const section = document.getElementById(`scene-${this.#scene.peek()}`);
    const end = section?.querySelector('[data-part="run"]');
    if (!section || !end) return { hidden: 0, room: 0 };
    const paddingOf = (element: Element, side: 'scrollMarginTop' | 'scrollPaddingTop'): number =>
      Number.parseFloat(getComputedStyle(element)[side]) || 0;
    const top =
      paddingOf(section, 'scrollMarginTop') + paddingOf(document.documentElement, 'scrollPaddingTop');
    const bottom = innerHeight - (this.#root.querySelector('.ruler')?.clientHeight ?? 0);
    // During a trip, the section counts as being where it will end up.
    const ahead = this.#trip === undefined ? 0 : section.getBoundingClientRect().top - top;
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
    this.hasMoreText.value = this.#unread().hidden > 0;
  }

  #look(): void {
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
