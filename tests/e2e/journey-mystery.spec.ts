import { bookMystery } from '../../src/build/book/mysteries.ts';
import { variantOf } from '../../src/explain/mystery/variant.ts';
import { asReader, expect, test } from './fixtures.ts';
import { kubectl } from './terminal.ts';

test.use(asReader);

test('a mystery starts broken, and its fix solves it', async ({ page }) => {
  await page.goto('mysteries/');
  await expect(page.locator('article#stuck-pending')).toBeVisible();
  await page.goto('mysteries/play/#stuck-pending/1');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(page.getByRole('log')).toContainText(/0\/1 +Pending/);
  for (const line of variantOf(bookMystery('stuck-pending'), 1).causes.flatMap(({ fix }) => fix))
    await kubectl(page, line);
  await expect(page.getByRole('region', { name: 'Goal' })).toContainText('Solved');
});
