/** For tests that open or share their own pages, or decide for themselves which errors count. */
import type { Browser, BrowserContextOptions, Page } from '@playwright/test';
import { chooseEditor } from './choose-editor.ts';
import { type SiteFixtures, test as siteTest } from './fixtures.ts';
import { skipWarmUp } from './skip-warm-up.ts';

/** It doesn't watch the console, because that would open an unused page for each test. */
export const test = siteTest.extend({ consoleErrors: [] });

export type PageOptions = BrowserContextOptions & Partial<Pick<SiteFixtures, 'editor'>>;

/** Opens a page in a new context. Like the fixture's page, it has the light editor, no animations and no warm-up. */
export async function openPage(
  browser: Browser,
  { editor = 'codemirror', ...options }: PageOptions = {},
): Promise<Page> {
  const context = await browser.newContext({ reducedMotion: 'reduce', ...options });
  if (editor !== 'device') await chooseEditor(context, editor);
  await skipWarmUp(context);
  return context.newPage();
}
