import { asReader, expect, test } from '../fixtures.ts';

test.use(asReader);

test('the search leads to a word in the glossary, and the word to its step', async ({ page }) => {
  await page.goto('search/');
  await page.getByRole('searchbox').fill('PLEG');
  await page.getByRole('main').locator('a[href$="/glossary/#pleg"]').click();
  await expect(page.locator('#pleg')).toBeInViewport();
  await expect(page.locator('#pleg').getByRole('link')).toHaveAttribute('href', /\/5-first-breath\/pleg\/$/);
});

test('a link to a line of the engine’s source shows that line', async ({ page }) => {
  await page.goto('source/scheduler/#scheduler.ts:L80');
  await expect(page.locator('.line .hl-keyword').first()).toHaveText('import');
  await expect(page.locator('.line').nth(79)).toContainClass('named');
  await expect(page.locator('.line.named')).toBeInViewport();
  await test.step('another file of the folder opens with a click, in color', async () => {
    const file = page.locator('[id="decision.ts"]');
    await file.locator('summary').click();
    await expect(file.locator('.hl-keyword').first()).toBeVisible();
  });
});

test('“Why is my Pod pending?” explains its example', async ({ page }) => {
  await page.goto('why/');
  await page.getByRole('button', { name: 'Try an example' }).click();
  await expect(page.getByRole('heading', { name: '3 Pods are waiting' })).toBeVisible();
});

test('the page for instructors leads to the notes on each step', async ({ page }) => {
  await page.goto('workshop/');
  await page.getByRole('main').locator('a[href$="steps/"]').first().click();
  await expect(page.getByRole('main')).toContainText('Score');
});
