/** Helpers for a card's "Runs in" menu, and for the local stand-in for StackBlitz's WebContainer service. */
import type { Locator, Page } from '@playwright/test';
import { openTools } from './cell-card.ts';
import { expect } from './fixtures.ts';

/**
 * Makes the page load WebContainers from `origin`. The test also needs `bypassCSP`, because the page's
 * Content Security Policy only allows StackBlitz.
 */
export const setWebContainerOrigin = (page: Page, origin: string) =>
  page.addInitScript((url) => Object.assign(globalThis, { WEBCONTAINER_API_IFRAME_URL: url }), origin);

export const menuOf = (card: Locator): Locator => card.getByRole('button', { name: /^Runs in/ });

export async function toggleMenu(card: Locator): Promise<void> {
  await openTools(card);
  await menuOf(card).click();
}

export async function expectChoice(
  card: Locator,
  choice: 'Automatic' | 'Web Worker' | 'WebContainer',
): Promise<void> {
  await openTools(card);
  await expect(menuOf(card)).toHaveText(`Runs in: ${choice}`);
}

export async function chooseRuntime(card: Locator, runtime: 'Web Worker' | 'WebContainer'): Promise<void> {
  await toggleMenu(card);
  await card.getByRole('group', { name: 'Where programs run' }).getByText(runtime, { exact: true }).click();
}

/**
 * Closes the page and then the servers. After a run, the page prepares its next process, which would log an
 * error if the servers closed first.
 */
export async function closeAfterPage(
  page: Page,
  ...servers: readonly { close(): Promise<void> }[]
): Promise<void> {
  await page.close();
  await Promise.all(servers.map((server) => server.close()));
}
