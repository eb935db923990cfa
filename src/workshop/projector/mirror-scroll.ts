/** Keeps the lines that the instructor scrolls to or edits in one window in view in the other. */
import { cursorIn } from '../../browser/widgets/cell/cursor.ts';

/** Places in the code, as shares of its height, because the two windows differ in size. */
interface CodeView {
  readonly middle: number;
  /** Undefined if there's no cursor, or the instructor has scrolled away from it. */
  readonly cursor?: number;
}

const SCROLLER = '.text > :is(.code, .editor)';

export function mirrorScroll(card: HTMLElement): void {
  const channel = new BroadcastChannel(`one-pod.slide-scroll ${location.href}`);
  /** The latest view from either window. */
  let view: CodeView | undefined;
  /** The scroll position that this module has set, which mustn't be echoed. */
  let appliedTop: number | undefined;
  const apply = (scroller: Element): void => {
    if (view) applyView(scroller, view);
    appliedTop = scroller.scrollTop;
  };
  // Wait for the next frame, by which time the card has rendered its text, and the editor has moved its cursor.
  const withScroller = (use: (scroller: Element) => void): void =>
    void requestAnimationFrame(() => card.querySelectorAll(SCROLLER).forEach(use));
  const send = ({ type }: Event): void =>
    withScroller((scroller) => {
      if (type === 'scroll' && scroller.scrollTop === appliedTop) return;
      view = readView(scroller, cursorIn(card), type === 'scroll');
      channel.postMessage(view);
    });
  for (const type of ['scroll', 'input', 'keyup']) card.addEventListener(type, send, true);
  channel.addEventListener('message', ({ data }: MessageEvent<CodeView>) => {
    view = data;
    withScroller(apply);
  });
  // An error message takes its room from the code, which could hide the cursor's line.
  const observer = new ResizeObserver(() => view?.cursor !== undefined && withScroller(apply));
  observer.observe(card.querySelector('.text') as Element);
}

function readView(scroller: Element, cursor: Element | undefined, isScrolling: boolean): CodeView {
  const { scrollTop, scrollHeight, clientHeight } = scroller;
  const middle = (scrollTop + clientHeight / 2) / scrollHeight;
  if (!cursor) return { middle };
  const { top, height } = cursor.getBoundingClientRect();
  const y = top + height / 2 - scroller.getBoundingClientRect().top;
  return isScrolling && (y < 0 || y > clientHeight)
    ? { middle }
    : { middle, cursor: (scrollTop + y) / scrollHeight };
}

function applyView(scroller: Element, { middle, cursor = middle }: CodeView): void {
  const { scrollHeight, clientHeight } = scroller;
  // Keep the cursor in the middle 80% of the view, in case lines wrap differently here.
  const reach = (0.4 * clientHeight) / scrollHeight;
  const shown = Math.min(cursor + reach, Math.max(cursor - reach, middle));
  scroller.scrollTop = shown * scrollHeight - clientHeight / 2;
}
