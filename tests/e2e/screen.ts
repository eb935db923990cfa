/** Checks whether text is really readable on the screen, by hit testing instead of CSS visibility. */

import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator, Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';

export interface ReadabilityReport {
  /** Pairs of words that are drawn over each other. */
  readonly overlaps: readonly string[];
  /** Words that continue on the next line. */
  readonly broken: readonly string[];
  /** The inspected element's lines (or table rows) that are fully in the window and not covered. */
  readonly readable: readonly string[];
  /** The inspected element's lines that aren't fully readable. */
  readonly hidden: readonly string[];
}

/** Finds overlapping and split words in the whole window, and the readable and hidden lines of `part`. */
export async function inspectScreen(
  page: Page,
  part: Locator = page.locator('body'),
): Promise<ReadabilityReport> {
  await page.evaluate(async () => {
    await document.fonts.ready;
    await new Promise(requestAnimationFrame);
  });
  return part.evaluate(inspectInPage);
}

/** Returns the readable lines of `part`. Fails if any words in the window overlap or are split. */
export async function readLines(page: Page, part?: Locator): Promise<readonly string[]> {
  let report: ReadabilityReport | undefined;
  await expect
    .poll(async () => (report = await inspectScreen(page, part)))
    .toMatchObject({ overlaps: [], broken: [] });
  return report?.readable ?? [];
}

export const laptop = { width: 1280, height: 720 };
const windows = [{ width: 390, height: 844 }, laptop];
const moreWindows = [
  { width: 1024, height: 768 },
  { width: 1440, height: 900 },
];

/** Runs a check at a phone's size and then at a laptop's. A soak run first tries two more sizes. */
export async function atEachWidth(page: Page, check: () => Promise<unknown>): Promise<void> {
  for (const size of isSoak ? [...moreWindows, ...windows] : windows)
    await test.step(`${size.width} px`, async () => {
      await page.setViewportSize(size);
      await check();
    });
}

/** Does the work of `inspectScreen` in the browser, so it can't use anything from outside the function. */
function inspectInPage(part: Element): ReadabilityReport {
  /** Words of this length, such as digests and tokens, may wrap, because they don't fit a phone's line. */
  const WORD_CHARS_MAX = 30;
  interface Word {
    readonly text: string;
    readonly element: Element;
    readonly boxes: readonly DOMRect[];
  }
  /**
   * The area that a word's letters cover. It's a plain object, because reading a DOMRect is too slow for
   * comparing every pair of words.
   */
  type Ink = Pick<DOMRect, 'left' | 'top' | 'right' | 'bottom'>;
  type InkedWord = Word & { readonly inks: readonly Ink[] };

  const isInWindow = ({ top, bottom }: DOMRect): boolean => bottom > 0 && top < innerHeight;
  const isShown = (element: Element): boolean =>
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
    !element.closest('.visually-hidden');

  function wordsIn(root: Element, all: boolean): Word[] {
    const words: Word[] = [];
    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const range = new Range();
    while (texts.nextNode()) {
      const node = texts.currentNode as Text;
      const element = node.parentElement as Element;
      if (!(all || isInWindow(element.getBoundingClientRect())) || !isShown(element)) continue;
      // Prose may be broken after a hyphen. In output, `node-1` is one word.
      const isOutput = element.closest('[role="log"] .answer');
      const word = isOutput ? /[\w-]+|[^\w\s-]+/g : /\w+|[^\w\s]\p{Mark}*/gu;
      for (const { index, 0: text } of node.data.matchAll(word)) {
        range.setStart(node, index);
        range.setEnd(node, index + text.length);
        words.push({ text, element, boxes: [...range.getClientRects()].filter(({ width }) => width > 0) });
      }
    }
    return words;
  }

  /** Returns the boxes of the code's line numbers, which are `::before` elements instead of text nodes. */
  const lineNumbers = (): Word[] =>
    [...document.querySelectorAll('.code .line')].filter(isShown).map((element) => {
      const { x, y } = element.getBoundingClientRect();
      const { width, height } = getComputedStyle(element, '::before');
      const box = new DOMRect(x, y, Number.parseFloat(width), Number.parseFloat(height));
      return { text: 'a line number', element, boxes: [box] };
    });

  /** Whether the element is drawn at a point: it's not scrolled away there, and nothing opaque is above it. */
  function isDrawnAt(element: Element, x: number, y: number): boolean {
    for (const above of document.elementsFromPoint(x, y)) {
      if (above === element || element.contains(above)) return true;
      if (!/^rgba\(.*, 0\)$|\/ 0/.test(getComputedStyle(above).backgroundColor)) return false;
    }
    return false;
  }

  /** Returns the middle half of a word's box, because letters don't fill its height. */
  const inkOf = ({ x, y, width, height }: DOMRect): Ink =>
    new DOMRect(x + 1, y + height / 4, Math.max(0, width - 2), height / 2).toJSON();

  /** Returns the area of a word. A period or a comma only covers the bottom, so an evidence mark fits above it. */
  const inksOf = ({ text, boxes }: Word): Ink[] =>
    boxes
      .map(inkOf)
      .map((ink) => (/^[.,]$/.test(text) ? { ...ink, top: (ink.top + 3 * ink.bottom) / 4 } : ink));

  const isReadable = ({ element, boxes }: Word): boolean =>
    boxes
      .map(inkOf)
      .every((ink) => isDrawnAt(element, ink.left, ink.top) && isDrawnAt(element, ink.right, ink.bottom));

  function overlap(one: InkedWord, other: InkedWord): boolean {
    // The words of a drawing's label are in one row, but their boxes overlap if the label is tilted.
    if (one.element === other.element && one.element instanceof SVGElement) return false;
    return one.inks.some((a) =>
      other.inks.some((b) => {
        const [left, right] = [Math.max(a.left, b.left), Math.min(a.right, b.right)];
        const [top, bottom] = [Math.max(a.top, b.top), Math.min(a.bottom, b.bottom)];
        if (right - left < 1 || bottom - top < 1) return false;
        const [x, y] = [(left + right) / 2, (top + bottom) / 2];
        return isDrawnAt(one.element, x, y) && isDrawnAt(other.element, x, y);
      }),
    );
  }

  // Enable pointer events everywhere, or `elementsFromPoint` would miss some covering elements.
  const solid = new CSSStyleSheet();
  solid.replaceSync(':not(svg *), text, tspan { pointer-events: auto !important }');
  document.adoptedStyleSheets.push(solid);

  const words = [...wordsIn(document.body, false), ...lineNumbers()]
    .filter(({ boxes }) => boxes.some(isInWindow))
    .map((word) => ({ ...word, inks: inksOf(word) }));
  const overlaps = words.flatMap((word, at) =>
    words
      .slice(at + 1)
      .filter((other) => overlap(word, other))
      .map((other) => `${word.text} / ${other.text}`),
  );
  const broken = words
    .filter(({ text }) => text.length < WORD_CHARS_MAX && /\w/.test(text))
    .filter(({ boxes }) => new Set(boxes.map(({ bottom }) => Math.round(bottom))).size > 1)
    .map(({ text }) => text);

  const lines =
    part === document.body
      ? []
      : [...part.querySelectorAll('.line, tr, .sentence, .result pre:not(:has(.line))')].filter(isShown);
  const readable = lines.filter((line) => wordsIn(line, true).every(isReadable));
  const textOf = (line: Element): string =>
    (line.matches('tr') ? [...line.children] : [line])
      .map(({ textContent }) => textContent)
      .join(' ')
      .replace(/\s+/g, ' ')
      .trim();
  document.adoptedStyleSheets.pop();
  return {
    overlaps,
    broken,
    readable: readable.map(textOf),
    hidden: lines.filter((line) => !readable.includes(line)).map(textOf),
  };
}
