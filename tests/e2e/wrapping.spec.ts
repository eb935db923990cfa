/** Long lines on a phone: code wraps between its words, and a wrapped line stays apart from its neighbors. */
import type { Locator } from '@playwright/test';
import { oneThenSoak } from '../soak.ts';
import { cell, editorOf, openEditor, pageOf, rewrite } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { expect, phone, stepPages, test } from './fixtures.ts';

test.use({ viewport: phone });

/** The words and flags that are on two lines. Only one that's longer than a line has to be, such as a digest. */
const brokenWords = (code: Locator): Promise<string[]> =>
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
 * The lines that wrap, and continue to the left of their own start. Indents count up to 16 spaces, and only if a phone has
 * room for the line's longest word after them.
 */
const linesThatLoseTheirIndent = (blocks: Locator): Promise<string[]> =>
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

/** The lines of a table in the text that take more than one row. */
const wrappedRows = (blocks: Locator): Promise<string[]> =>
  blocks.evaluateAll((elements) =>
    elements
      .flatMap((element) => [...element.querySelectorAll<HTMLElement>('.line')])
      .filter((line) => line.offsetHeight > 1.5 * Number.parseFloat(getComputedStyle(line).lineHeight))
      .map((line) => line.textContent)
      .filter((text) => /\S {2,}\S/.test(text)),
  );

test('no step breaks a word of its code, loses an indent or wraps a table', async ({ page }) => {
  test.slow();
  for (const path of [...stepPages, 'playground/#typescript']) {
    await page.goto(path);
    await page.locator('main details, [data-folded]').evaluateAll((closed) => {
      for (const element of closed) {
        element.setAttribute('open', '');
        element.removeAttribute('data-folded');
      }
    });
    expect.soft(await brokenWords(page.locator('main code')), path).toEqual([]);
    expect.soft(await linesThatLoseTheirIndent(page.locator('main pre')), path).toEqual([]);
    expect
      .soft(
        await wrappedRows(page.locator('main pre:is([data-language="text"], [data-language="plaintext"])')),
        path,
      )
      .toEqual([]);
  }
});

test('neither does a line that the reader wrote, in the editor or outside it', async ({ page }) => {
  const file = 'first-breath/four-processes.ts';
  await chooseEditor(page, 'codemirror');
  await page.goto(pageOf(file));
  const card = cell(page, file);
  await rewrite(card, (source) => source.replace('execve|', 'execve|mount|'));
  await expect(card.locator('.line.own')).toContainText('execve|mount|');
  expect(await brokenWords(card.locator('[data-part="code"]'))).toEqual([]);
  await openEditor(card);
  await expect(editorOf(card)).toContainText('execve|mount|');
  expect(await brokenWords(editorOf(card))).toEqual([]);
});

test('a long line that the reader wrote keeps its indent, in the editor and outside it', async ({ page }) => {
  const file = 'first-breath/four-processes.ts';
  await chooseEditor(page, 'codemirror');
  await page.goto(pageOf(file));
  const card = cell(page, file);
  await rewrite(card, (source) => `      // ${'a long comment '.repeat(6)}\n${source}`);
  await expect(card.locator('.line.own')).toContainText('a long comment');
  expect(await linesThatLoseTheirIndent(card.locator('.line.own'))).toEqual([]);
  await openEditor(card);
  await expect(editorOf(card)).toContainText('a long comment');
  expect(await linesThatLoseTheirIndent(card.locator('.cm-line'))).toEqual([]);
});

test('the desktop editor wraps a long line instead of cutting it off', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await chooseEditor(page, 'monaco');
  await page.goto('playground/#typescript');
  const card = cell(page, 'playground/own.ts');
  await rewrite(card, () => `// ${'a long comment '.repeat(10)}and its end\n`);
  await openEditor(card);
  await expect(editorOf(card).getByText(/end$/)).toBeInViewport({ ratio: 1, timeout: 20_000 });
});

for (const hasTouch of [false, true])
  test.describe(hasTouch ? 'with touch' : 'without touch', () => {
    test.use({ hasTouch });
    for (const [reducedMotion, details] of oneThenSoak(
      ['reduce', 'no-preference'] as const,
      Number(hasTouch),
    ))
      test(`the title page shows the whole command (motion: ${reducedMotion})`, details, async ({ page }) => {
        await page.emulateMedia({ reducedMotion });
        await page.goto('');
        const line = page.getByRole('textbox', { name: 'A kubectl run or create command' });
        await expect(page.getByRole('button', { name: 'Follow it' })).toBeEnabled();
        for (const width of [320, 360, 390, 480, 768, 1024, 1440]) {
          await page.setViewportSize({ width, height: 844 });
          const hidden = await line.evaluate((field) =>
            Math.max(field.scrollWidth - field.clientWidth, field.scrollHeight - field.clientHeight - 1),
          );
          expect.soft(hidden, `at ${width}`).toBeLessThanOrEqual(0);
        }
      });
  });
