/** Finds code that wraps badly on a narrow screen. */
import type { Locator, Page } from '@playwright/test';
import { expect } from './fixtures.ts';

/** Returns the words and flags that are split across lines. Ignores very long ones, such as digests. */
export const brokenWords = (code: Locator): Promise<string[]> =>
  code.evaluateAll((elements) =>
    elements.flatMap((element) => {
      const broken: string[] = [];
      const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
      const range = new Range();
      while (texts.nextNode()) {
        const text = texts.currentNode as Text;
        const words = text.parentElement?.closest('pre, .cm-line') ? /(?<![\w-])--[a-z]+|\w+/g : /\w+/g;
        for (const { index, 0: word } of text.data.matchAll(words)) {
          range.setStart(text, index);
          range.setEnd(text, index + word.length);
          const lines = new Set([...range.getClientRects()].map(({ y }) => Math.round(y)));
          if (lines.size > 1 && word.length < 30) broken.push(word);
        }
      }
      return broken;
    }),
  );

/**
 * Returns the lines that wrap to the left of their own indentation. Only the first 16 spaces count, and a
 * line is ignored if its longest word wouldn't fit on a phone after the indentation.
 */
export const linesThatLoseTheirIndent = (blocks: Locator): Promise<string[]> =>
  blocks.evaluateAll((elements) =>
    elements.flatMap((element) => {
      const lines: { text: string; start?: DOMRect; isLost?: boolean }[] = [{ text: '' }];
      const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
      const range = new Range();
      while (texts.nextNode()) {
        const node = texts.currentNode as Text;
        for (const { index, 0: piece } of node.data.matchAll(/\n| |[^\n ]+/g)) {
          if (piece === '\n') lines.push({ text: '' });
          const line = lines.at(-1);
          if (!line || piece === '\n') continue;
          line.text += piece;
          if (piece === ' ' && (line.start || line.text.length <= 16)) continue;
          range.setStart(node, index);
          range.setEnd(node, index + piece.length);
          for (const box of range.getClientRects()) {
            line.start ??= box;
            if (box.top > line.start.top + 8 && box.left < line.start.left - 1) line.isLost = true;
          }
        }
      }
      const hasRoom = (text: string): boolean =>
        (text.match(/\w+/g) ?? []).every(({ length }) => length >= 30 || text.search(/\S/) + length <= 28);
      return lines.filter(({ isLost, text }) => isLost && hasRoom(text)).map(({ text }) => text);
    }),
  );

/** Returns the rows of plain-text tables that wrap. */
const wrappedRows = (blocks: Locator): Promise<string[]> =>
  blocks.evaluateAll((elements) =>
    elements
      .flatMap((element) => [...element.querySelectorAll<HTMLElement>('.line')])
      .filter((line) => line.offsetHeight > 1.5 * Number.parseFloat(getComputedStyle(line).lineHeight))
      .map((line) => line.textContent)
      .filter((text) => /\S {2,}\S/.test(text)),
  );

/** Opens all <details>, and expects no split words or lost indentation in code, and no wrapped tables. */
export async function expectTidyWrapping(page: Page): Promise<void> {
  const closed = await page.evaluateHandle(() => [...document.querySelectorAll('main details:not([open])')]);
  const toggle = () => closed.evaluate((folds) => folds.map((fold) => fold.toggleAttribute('open')));
  await toggle();
  const tables = page.locator('main pre:is([data-language="text"], [data-language="plaintext"])');
  expect.soft(await brokenWords(page.locator('main code'))).toEqual([]);
  expect.soft(await linesThatLoseTheirIndent(page.locator('main pre'))).toEqual([]);
  expect.soft(await wrappedRows(tables)).toEqual([]);
  await toggle();
}
