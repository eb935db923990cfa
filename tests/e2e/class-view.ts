import type { Page } from '@playwright/test';

/** Opens the instructor's class page at `address`, and switches to its Results tab. */
export async function openResults(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await page.getByRole('button', { name: 'Results', exact: true }).click();
}

/** Clicks the first row of the presenter's agenda that has this title, which jumps to its first slide. */
export const jumpToRow = (presenter: Page, title: string): Promise<void> =>
  presenter.locator('.agenda-column button', { hasText: title }).first().click();
