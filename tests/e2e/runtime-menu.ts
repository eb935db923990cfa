/** A card's "Runs in" menu, and the stand-in that a page finds in place of StackBlitz. */
import type { Locator, Page } from '@playwright/test';

/** The page also needs `bypassCSP`, because its policy only knows the real address. */
export const containersAt = (page: Page, origin: string) =>
  page.addInitScript((url) => Object.assign(globalThis, { WEBCONTAINER_API_IFRAME_URL: url }), origin);

export const menuOf = (card: Locator): Locator => card.getByRole('button', { name: /^(?:Runs|Ran) in/ });

export async function choose(card: Locator, runtime: 'Sandbox' | 'WebContainer'): Promise<void> {
  await menuOf(card).click();
  await card.getByRole('group', { name: 'Where programs run' }).getByText(runtime, { exact: true }).click();
}

/** After a run, a page gets the next process ready. It has to close first, or that would fail with an error. */
export async function closeAfterPage(
  page: Page,
  ...servers: readonly { close(): Promise<void> }[]
): Promise<void> {
  await page.close();
  await Promise.all(servers.map((server) => server.close()));
}
