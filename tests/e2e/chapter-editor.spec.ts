/** Tests a chapter's card in Monaco, and the dialog with the modules that the reader's files call. */
import type { Locator } from '@playwright/test';
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { cell, editorOf, openEditor } from './cell-card.ts';
import { expect, findAxeViolations, phone, test } from './fixtures.ts';

const laptop = { width: 1280, height: 720 };

test.use({ editor: 'monaco' });

test('a chapter’s editor opens the cluster’s plain code, also on the projector, and keeps the typed line in view', async ({
  page,
}) => {
  await page.setViewportSize(laptop);
  await page.goto('3-handoff/#projector');
  const card = cell(page, CHAPTERS_KEY);
  const viewer = page.getByRole('dialog', { name: 'The cluster’s code' });
  await expect(page.locator('.projector-bar')).toBeVisible();
  await openEditor(card);
  for (const [line, word, declaration] of [
    ['import { pickNode', 'pickNode', 'function pickNode('],
    ['await pickNode', 'pickNode', 'function pickNode('],
    ['api.bind', 'bind', 'bind('],
  ] as const) {
    const row = card.locator('.view-line', { hasText: line });
    const column = (await row.textContent())?.indexOf(word) ?? 0;
    await row.click({ position: { x: 1, y: 8 } });
    for (let moves = 0; moves <= column; moves++) await page.keyboard.press('ArrowRight');
    await page.keyboard.press('F12');
    await expect(viewer.locator('[aria-current]')).toContainText(declaration);
    await expect(viewer.locator('[aria-current]')).toBeInViewport();
    await page.keyboard.press('Escape');
    await expect(editorOf(card).locator(':focus')).toBeAttached();
  }

  await test.step('the projector’s editor wraps a long line', async () => {
    await page.keyboard.press('End');
    await page.keyboard.insertText(` //${' long'.repeat(14)}`);
    await expect(card.locator('.view-line', { hasText: 'long' })).toHaveCount(2);
  });

  await test.step('the button works by keyboard, and the dialog fits a phone', async () => {
    const button = card.getByRole('button', { name: 'Read pickNode' });
    await button.press('Escape');
    await page.setViewportSize(phone);
    await button.press('Enter');
    await expect(viewer.getByRole('region')).toBeFocused();
    await expect(viewer).toContainText('function pickNode(');
    await viewer.getByLabel('File').selectOption('status.ts');
    await expect(viewer).toContainText('class Status');
    await expect(viewer).toBeInViewport({ ratio: 1 });
    expect(await findAxeViolations(page, { part: '.module-viewer' })).toEqual([]);
    await viewer.getByRole('button', { name: 'Close' }).click();
    await expect(button).toBeFocused();
  });

  const result = card.locator('.chapter-result');
  const lineWith = (text: string): Locator => card.locator('.view-line', { hasText: text });
  const coveredPixels = async (text: string): Promise<number> =>
    (await lineWith(text).evaluate((line) => line.getBoundingClientRect().bottom)) -
    (await result.evaluate((bar) => bar.getBoundingClientRect().top));

  await test.step('an error doesn’t cover the line that a reader types at the bottom of the window', async () => {
    await page.setViewportSize(laptop);
    await openEditor(card);
    await lineWith('let points').click();
    await page.keyboard.press('End');
    await page.keyboard.insertText(' ');
    await lineWith('let points').evaluate((line) =>
      scrollBy({ top: line.getBoundingClientRect().bottom + 20 - innerHeight, behavior: 'instant' }),
    );
    await page.keyboard.insertText('oops;');
    await expect(result).toContainText('oops is not defined');
    await expect.poll(() => coveredPixels('oops')).toBeLessThanOrEqual(0);

    await page.keyboard.press('ArrowDown');
    await expect.poll(() => coveredPixels('return points')).toBeLessThanOrEqual(0);
    await expect(result).toBeInViewport();
  });

  await test.step('a task’s button goes to its code, also if that file’s editor was closed', async () => {
    await page.getByRole('button', { name: 'Edit admission.ts', exact: true }).click();
    await expect(card.getByRole('textbox', { name: 'Edit admission.ts' })).toBeAttached();
    await page.getByRole('button', { name: 'Edit the scheduler, with nine web Pods', exact: true }).click();
    await expect(lineWith('oops')).toBeInViewport();
  });

  await test.step('an editor keeps its height if its tab is only closed for a moment', async () => {
    const heights = await card.evaluate(async (element) => {
      const editor = element.querySelector('[data-part="editor"] > div') as HTMLElement;
      const seen = new Set([editor.style.blockSize]);
      new MutationObserver(() => seen.add(editor.style.blockSize)).observe(editor, { attributes: true });
      for (let frames = 0; frames < 10; frames++) {
        element.querySelector<HTMLElement>('[data-tab="run.ts"]')?.click();
        for (let left = frames % 5; left > 0; left--) await new Promise(requestAnimationFrame);
        await new Promise((resolve) => setTimeout(resolve));
        element.querySelector<HTMLElement>('[data-tab="scheduler.ts"]')?.click();
        for (let left = 5; left > 0; left--) await new Promise(requestAnimationFrame);
      }
      return [...seen];
    });
    expect(heights).toHaveLength(1);
  });
});
