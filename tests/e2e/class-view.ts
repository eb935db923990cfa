import type { Page } from '@playwright/test';

/** Opens the instructor's class page at `address`, and switches to its Results tab. */
export async function openResults(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await page.getByRole('button', { name: 'Results', exact: true }).click();
}
