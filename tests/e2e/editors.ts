/** Helpers for testing a card's editors. */
import type { Locator, Page } from '@playwright/test';
import { holdBack } from './fixtures.ts';

/**
 * Blocks Monaco's compiler, which takes most of a test's time, until the returned function is called. Monaco
 * works without it.
 */
export const holdBackCompiler = (page: Page): Promise<() => void> => holdBack(page, /ts\.worker-/);

/** Blocks the engine's download, so that edits start no runs. For tests that only look at the code. */
export const holdBackEngine = (page: Page): Promise<unknown> => holdBack(page, /first-run\.json/);

/** Returns the screen coordinates of both ends of the last visible occurrence of `word` in the code. */
export const findWordPosition = (
  card: Locator,
  word: string,
): Promise<{ left: number; right: number; y: number }> =>
  card
    .locator(':is(.code .line, .cm-line, .view-line):visible', { hasText: word })
    .last()
    .evaluate((line, wanted) => {
      const [range, walker] = [document.createRange(), document.createTreeWalker(line, NodeFilter.SHOW_TEXT)];
      let start = line.textContent.replaceAll('\u00a0', ' ').lastIndexOf(wanted);
      for (let node = walker.nextNode(); node; node = walker.nextNode()) {
        const { length } = node as Text;
        if (start >= 0 && start < length) range.setStart(node, start);
        if (start + wanted.length > 0 && start + wanted.length <= length)
          range.setEnd(node, start + wanted.length);
        start -= length;
      }
      const { left, right, top, height } = range.getBoundingClientRect();
      return { left: left + 1, right: right - 1, y: top + height / 2 };
    }, word);
