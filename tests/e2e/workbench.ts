/** What the tests of the workbenches have in common. */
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
  await page.locator('#picture[data-ready]').waitFor({ state: 'attached' });
  return {
    card: page.locator('one-pod-cell'),
    closeUp: page.locator('#picture'),
    headline: page.locator('.finding h2'),
    problems: page.getByRole('region', { name: 'Problems' }),
  };
}

export async function chooseStarter(page: Page, title: string): Promise<void> {
  await page.locator('.starter-menu summary').click();
  await page.getByRole('button', { name: title }).click();
}
