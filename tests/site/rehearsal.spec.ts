import { expect, test, violations } from './fixtures.ts';

test('the first example shows its stuck rollout, and a fix that finishes it', async ({ page }) => {
  test.slow();
  await page.goto('rehearsal/');
  const rollout = page.locator('[data-event="rollout"]');
  await expect(rollout).toContainText('The rollout never finishes.', { timeout: 60_000 });
  await expect(rollout).toHaveAttribute('aria-pressed', 'true');
  await page.getByRole('button', { name: 'Try this fix' }).click({ timeout: 90_000 });
  await expect(rollout).toHaveAttribute('data-ending', 'loses-requests', { timeout: 60_000 });
  expect(await violations(page)).toEqual([]);
  await page.reload();
  await page.getByRole('button', { name: 'Your own YAML' }).click();
  await expect(page.getByRole('textbox')).toHaveValue(/maxSurge: 0.*# Never two on one node/s);
});
