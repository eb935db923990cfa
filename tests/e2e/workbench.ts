/** Helpers for testing the workbenches. */
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import type { Workbench } from '../../src/explain/workbenches.ts';

export interface OpenWorkbench {
  readonly card: Locator;
  /** The headline, the picture and the goal. */
  readonly closeUp: Locator;
  readonly headline: Locator;
  readonly problems: Locator;
}

export async function openWorkbench(page: Page, name: Workbench['name']): Promise<OpenWorkbench> {
  await page.goto(`workbench/${name}/`);
  return {
    card: page.locator('one-pod-cell'),
    closeUp: page.locator('#picture'),
    headline: page.locator('.finding h2'),
    problems: page.getByRole('region', { name: 'Problems' }),
  };
}

/** Presses the download button in "Use it on your cluster", and returns the text of each named file. */
export async function download(page: Page, ...names: readonly string[]): Promise<string[]> {
  await page.locator('#use-it-on-your-cluster summary').click();
  const downloads = names.map((name) =>
    page.waitForEvent('download', (each) => each.suggestedFilename() === name),
  );
  await page.getByRole('button', { name: 'Download your' }).click();
  const texts = await Promise.all(downloads.map(async (each) => readFile(await (await each).path(), 'utf8')));
  await page.keyboard.press('Escape');
  return texts;
}

/** Opens the result's three-dot menu, which has its controls. */
export async function openOptions(page: Page): Promise<void> {
  if (await page.locator('.result-options:not([open])').count())
    await page.locator('.result-options > summary').click();
}

/** Opens a file that's under "More files". */
export async function openMoreFile(page: Page, name: string): Promise<void> {
  await page.locator('.more-files summary').click();
  await page.locator('.more-files').getByRole('button', { name }).click();
}

export async function openKubectl(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Tools' }).click();
  await page.getByRole('link', { name: 'kubectl', exact: true }).click();
}

export async function chooseStarter(page: Page, title: string): Promise<void> {
  await page.locator('.starter-menu summary').click();
  await page.locator('.starter-menu').getByRole('button', { name: title }).click();
}
