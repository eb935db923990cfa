/** Tests the dialog in which a chapter shows the modules that the reader's files call. */
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { cell, editorOf, openEditor } from './cell-card.ts';
import { expect, findAxeViolations, phone, test } from './fixtures.ts';

test.use({ editor: 'monaco' });

test('the card’s button and Go to Definition open the cluster’s plain code, also on the projector', async ({
  page,
}) => {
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
});
