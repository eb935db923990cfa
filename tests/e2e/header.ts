/** The header of every page. */
import type { Locator, Page } from '@playwright/test';

/** Opens the contents, which also have the theme's button. */
export async function openContents(page: Page): Promise<Locator> {
  const menu = page.getByRole('banner').locator('details');
  if ((await menu.getAttribute('open')) === null) await menu.locator('summary').click();
  return menu;
}
