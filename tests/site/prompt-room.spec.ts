/** The prompt shares its column with the map and a program's result. Output, completions and the editor still fit. */
import type { Locator, Page } from '@playwright/test';
import { cell, run } from './cell-card.ts';
import { expect, phone, test } from './fixtures.ts';
import { kubectl, openKubectl, playerOf, resultOf, score } from './run-column.ts';

const promptOf = (page: Page): Locator => page.locator('one-pod-prompt');
const lastLineOf = (page: Page): Locator => promptOf(page).locator('.answer .line').last();
const heightOf = async (part: Locator): Promise<number> => (await part.boundingBox())?.height ?? 0;

test.use({ viewport: { width: 1280, height: 720 } });

test.beforeEach(async ({ page }) => {
  await page.goto(score);
  await run(cell(page, 'handoff/scores.ts'));
  await expect(resultOf(page)).toBeVisible();
});

test('the output can take the room of the map and the result, and its last line stays in view', async ({
  page,
}) => {
  const log = await kubectl(page, 'describe pod nginx');
  await expect(promptOf(page).getByRole('button', { name: 'Turn this into a program' })).toBeVisible();
  await expect(lastLineOf(page)).toBeInViewport({ ratio: 0.9 });
  const larger = page.getByRole('button', { name: 'Larger output' });
  await larger.click();
  await expect(larger).toHaveAttribute('aria-pressed', 'true');
  expect(await heightOf(log)).toBeGreaterThan(400);
  await expect(playerOf(page).getByRole('slider')).toBeInViewport({ ratio: 1 });
  await larger.click();
  await expect(resultOf(page)).toBeVisible();
  await expect(lastLineOf(page)).toBeInViewport({ ratio: 0.9 });

  await page.setViewportSize(phone);
  await openKubectl(page);
  await expect(larger).toBeHidden();
});

test('the editor gets that room until it’s closed', async ({ page }) => {
  await playerOf(page).getByRole('button', { name: 'Larger map' }).click();
  await kubectl(page, 'edit pod nginx');
  const field = page.getByRole('textbox', { name: 'Change the object' });
  await expect(field).toBeFocused();
  expect(await heightOf(field)).toBeGreaterThan(400);
  await expect(promptOf(page).getByRole('button', { name: 'Save' })).toBeInViewport({ ratio: 1 });
  await field.press('Escape');
  await expect(playerOf(page).locator('[data-part="map"]')).toBeVisible();
  await expect(lastLineOf(page)).toBeInViewport({ ratio: 0.9 });
});

test('many completions scroll, and leave the line and their number in view', async ({ page }) => {
  const line = promptOf(page).getByRole('textbox');
  await line.fill('run web --');
  await line.press('Tab');
  await expect(promptOf(page).getByText(/^\d+ completions/)).toBeInViewport({ ratio: 1 });
  await expect(line).toBeInViewport({ ratio: 1 });
  await expect(promptOf(page).getByRole('button', { name: '--annotations' })).toBeInViewport({ ratio: 1 });
});
