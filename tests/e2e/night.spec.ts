/** The book's last page. tests/extras/rehearsal/night has the other manifests. */
import { NIGHT } from '../../src/explain/night.ts';
import { cell, editorOf } from './cell-card.ts';
import { expect, findAxeViolations, overflow, phone, test } from './fixtures.ts';

test('a reader repairs one thing at a time until intranet survives, and keeps the win', async ({ page }) => {
  test.slow();
  const card = cell(page, NIGHT.cell);
  const verdict = card.getByRole('region', { name: 'The verdict' });
  const expectVerdict = (text: string) => expect(verdict).toContainText(text, { timeout: 60_000 });
  await page.goto(NIGHT.path);
  await expectVerdict('Nothing would replace this Pod.');
  await expect(page.locator('[rel="next"]')).toHaveCount(0);

  await card.getByRole('button', { name: 'Wrap it in a Deployment' }).press('Enter');
  await expectVerdict('When the only Pod goes');
  await expect(card.getByRole('button', { name: 'Run' })).toBeFocused();
  await expect(verdict.getByText('to 2')).toBeHidden();
  await page.getByRole('button', { name: /^A rollout/ }).click();
  await expect(verdict.getByRole('link')).toHaveText('Step 27 explains');

  await card.locator('.code .line', { hasText: 'replicas' }).click();
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  for (const key of ['End', 'Backspace', '2']) await page.keyboard.press(key);
  await expect(page.locator('[data-event="start"]')).toContainText('Both Pods', { timeout: 60_000 });
  await verdict.getByText('Hint').click();
  expect(await findAxeViolations(page)).toEqual([]);
  await verdict.getByRole('button', { name: 'Try this fix' }).click();
  await expectVerdict('intranet survives the night!');
  await page.setViewportSize(phone);
  expect(await overflow(page)).toBe(0);

  await page.goto('your-work/');
  await expect(page.locator('one-pod-work li', { hasText: NIGHT.title }).first()).toBeVisible();
  await expect(page.locator(`[data-to-exercise="${NIGHT.key}"]`)).toHaveAttribute('data-solved');
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the night shows the book’s ladder, and the goodbye', async ({ page }) => {
    await page.goto(NIGHT.path);
    await expect(page.getByRole('row', { name: /^A bare Pod/ })).toContainText('The drain never finishes.');
    await expect(page.getByRole('heading', { name: 'Goodbye' })).toBeVisible();
  });
});
