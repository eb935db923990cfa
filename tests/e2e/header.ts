import type { Locator, Page } from '@playwright/test';

/** Opens the table of contents in the page's header, which also has the theme button. */
export async function openContents(page: Page): Promise<Locator> {
  const menu = page.getByRole('banner').locator('details');
  if ((await menu.getAttribute('open')) === null) await menu.locator('summary').click();
  return menu;
}
