/** Fixtures for tests that open or share their own pages, or that check for errors themselves. */
import type { Browser, BrowserContextOptions, Page } from '@playwright/test';
import { chooseEditor } from './choose-editor.ts';
import { type SiteFixtures, test as siteTest } from './fixtures.ts';
import { skipWarmUp } from './skip-warm-up.ts';

/** A `test` without the check for console errors, which would open an unused page for each test. */
export const test = siteTest.extend({ consoleErrors: [] });

export type PageOptions = BrowserContextOptions & Partial<Pick<SiteFixtures, 'editor'>>;

/** Opens a page in a new context, with the test defaults: CodeMirror, no animations, no engine warm-up. */
export async function openPage(
  browser: Browser,
  { editor = 'codemirror', ...options }: PageOptions = {},
): Promise<Page> {
  const context = await browser.newContext({ reducedMotion: 'reduce', ...options });
  if (editor !== 'device') await chooseEditor(context, editor);
  await skipWarmUp(context);
  return context.newPage();
}
