/** Tests live editing: the reader types in a step's program, and the picture updates. */

import { oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator, Page } from '@playwright/test';
import { cell, editorOf, outputOf } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { closeUpOf, scrollToMiddle } from './close-up-controls.ts';
import { holdBackCompiler } from './editors.ts';
import { expect, holdBack, overflow, test } from './fixtures.ts';
import { scorePage } from './run-column.ts';

async function open(page: Page): Promise<{ card: Locator; closeUp: Locator; caption: Locator }> {
  await page.goto(scorePage);
  const closeUp = await closeUpOf(page);
  return { card: cell(page, 'steps/score.ts'), closeUp, caption: closeUp.locator('.close-up-caption') };
}

/** Clicks just before the final 0 in the plugin's `100 : 0;`. */
const clickBeforeZero = (card: Locator): Promise<void> =>
  card
    .locator('.line', { hasText: '100 : 0;' })
    .getByText('0', { exact: true })
    .click({ position: { x: 1, y: 8 } });

/** Types while the editor loads, and checks that no key is lost, nothing moves, and the picture updates. */
async function typeWhileEditorLoads(page: Page): Promise<Locator> {
  const release = await holdBack(page, /monaco|codemirror/);
  const { card, closeUp, caption } = await open(page);
  await scrollToMiddle(card.locator('.code'));
  await clickBeforeZero(card);
  const boxOf = async (part: Locator) => (await part.boundingBox()) ?? { x: Number.NaN, y: Number.NaN };
  const before = await boxOf(card.locator('.setting:visible').last());
  const code = await boxOf(card.locator('.text'));
  await page.keyboard.insertText('node.name ==');
  await page.keyboard.type('= ');
  await expect(outputOf(card)).toContainText('whole number');
  await expect(closeUp).toContainText('This is the book’s run.');

  release();
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  // Retry, because Monaco replaces a line's elements once syntax highlighting is ready.
  await expect(async () => {
    const after = await boxOf(card.locator('.setting:visible').last());
    expect(Math.hypot(after.x - before.x, after.y - before.y)).toBeLessThan(2);
  }).toPass();
  expect(await boxOf(card.locator('.text'))).toEqual(code);
  await page.keyboard.insertText("'node-2' ? 50 : ");
  await expect(caption).toHaveText('node-2 beats node-1 by 147 points, thanks to your plugin.');
  await expect(card.locator('.calls')).toContainText('node-2 → 50');
  return card;
}

test.describe('with warm workers', () => {
  test.use({ warmsUp: true });

  const editors = [
    ['monaco', 'monaco-editor'],
    ['codemirror', 'cm-editor'],
  ] as const;
  for (const [[editor, className], details] of oneThenSoak(editors))
    test(
      `no keystroke is lost if ${editor} loads during typing, and each rerun gets fresh globals`,
      details,
      async ({ page }) => {
        await chooseEditor(page, editor);
        await holdBackCompiler(page);
        const card = await typeWhileEditorLoads(page);
        await expect(editorOf(card)).toContainClass(className);
        await page.keyboard.insertText('(globalThis.n ??= 0, globalThis.n++) + ');
        for (const added of [10, 20, 30, 40]) {
          await page.keyboard.insertText('10 + ');
          await expect(card.locator('.calls')).toContainText(`→ ${added}`);
        }

        await test.step('a plugin that throws is only drawn once the reader leaves the editor', async () => {
          const picture = page.locator('#picture');
          await page.keyboard.insertText('nod + ');
          await expect(picture).toContainText('This is the last run that worked.');
          await editorOf(card).locator(':focus').blur();
          await expect(picture).toContainText('Your plugin failed, so nginx stays Pending');
          await expect(outputOf(card).getByRole('button', { name: /line \d+/i })).toBeVisible();
        });
      },
    );
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 660 }, hasTouch: true, isMobile: true });

  test('the pinned picture leaves room for typing', async ({ page }) => {
    const { card } = await open(page);

    await test.step('the changed line and the caption are on one screen, and the picture is one tap away', async () => {
      await card.getByText("'none'", { exact: true }).last().tap();
      await expect(editorOf(card).locator(':focus')).toBeAttached();
      await page.keyboard.press('End');
      for (const _ of "none';") await page.keyboard.press('Shift+ArrowLeft');
      await page.keyboard.insertText("node-2';");
      const small = page.locator('#picture');
      await expect(small).toContainText('node-2 beats node-1');
      await expect(small).toBeInViewport({ ratio: 0.99 });
      await expect(card.locator('.setting', { hasText: 'node-2' })).toBeInViewport({ ratio: 1 });
      expect(await overflow(page)).toBe(0);
      const drawing = small.locator('.close-up-stage');
      await expect(drawing).toBeHidden();
      await page.getByRole('button', { name: 'Unfold the picture' }).tap();
      await expect(drawing).toBeInViewport({ ratio: 0.99 });
    });

    await test.step('“Edit the code” shows the task and the code', async () => {
      await page.getByRole('link', { name: 'Edit the code' }).tap();
      await expect(editorOf(card).locator(':focus')).toBeAttached();
      const [task, picture] = [
        await card.locator('.tasks').boundingBox(),
        await page.locator('#picture').boundingBox(),
      ];
      expect(task?.y).toBeGreaterThanOrEqual((picture?.y ?? 0) + (picture?.height ?? 0));
      await expect(card.locator('.cm-line').first()).toBeInViewport({ ratio: 1 });
      await expect(card.locator('.cm-line').nth(9)).toBeInViewport({ ratio: 1 });
    });

    await test.step('typing brings the cursor’s line out from under the caption', async () => {
      await page.keyboard.press('ControlOrMeta+Home');
      const line = card.locator('.cm-line').first();
      // The editor scrolls to its cursor in the next frame.
      await page.evaluate(() => new Promise(requestAnimationFrame));
      const gapBelowPicture = async (): Promise<number> => {
        const [text, picture] = [await line.boundingBox(), await page.locator('#picture').boundingBox()];
        return (text?.y ?? Number.NaN) - (picture?.y ?? 0) - (picture?.height ?? 0);
      };
      await line.evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - 20));
      await expect.poll(gapBelowPicture).toBeLessThan(0);
      await page.keyboard.type(' ');
      await expect.poll(gapBelowPicture).toBeGreaterThanOrEqual(0);
    });
  });
});
