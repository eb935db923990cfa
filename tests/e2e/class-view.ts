import type { Page } from '@playwright/test';

/** Opens the class view at this address, and goes from the presenter to the tab with the results. */
export async function openResults(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await page.getByRole('button', { name: 'Results', exact: true }).click();
}
