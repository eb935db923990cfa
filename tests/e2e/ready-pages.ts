/** Makes a browser's pages independent of the machine's speed: navigations wait until the page is ready, and runs get more time. */
import type { Browser, BrowserContext, Page } from '@playwright/test';
import { BOOK_RUN_TIMEOUT_MS } from '../../src/runtime/protocol.ts';

declare global {
  interface Window {
    /** Whether the page is about to be replaced, or is still waiting for its `hashchange` event. */
    isNavigating?: boolean;
  }
}

/** Resolves when the page's saved work and its link have opened, and its first run has ended (base/dom/opening.ts). */
export async function whenReady(page: Page): Promise<void> {
  await page.waitForFunction(
    () =>
      document.readyState === 'complete' &&
      !window.isNavigating &&
      !document.documentElement.hasAttribute('data-opening'),
    undefined,
    // By default, Playwright polls in animation frames, and the browser has to draw each of them.
    { polling: 50 },
  );
}

/**
 * Sets the time limit for edited programs, in milliseconds. The default is the long limit of the book's own
 * programs, and 'readers' restores the limit that real readers get.
 */
export const setRunLimit = (page: Page, limit: number | 'readers' = BOOK_RUN_TIMEOUT_MS): Promise<void> =>
  page.evaluate(assignRunLimit, limit);

function assignRunLimit(limit: number | 'readers'): void {
  document.runLimitMs = limit === 'readers' ? undefined : limit;
}

/** Patches a browser so that all new pages wait until ready after navigating, and get the long run limit. */
export function stabilizeBrowser(browser: Browser): Browser {
  const newContext = browser.newContext.bind(browser);
  browser.newContext = async (options) => prepare(await newContext(options));
  return browser;
}

async function prepare(context: BrowserContext): Promise<BrowserContext> {
  await context.addInitScript(assignRunLimit, BOOK_RUN_TIMEOUT_MS);
  await context.addInitScript(noteNavigations);
  return context.on('page', waitAfterNavigations);
}

function noteNavigations(): void {
  navigation.addEventListener('navigate', ({ hashChange, destination, downloadRequest }) => {
    window.isNavigating ||= hashChange || (!destination.sameDocument && downloadRequest === null);
  });
  for (const type of ['hashchange', 'pagehide']) addEventListener(type, () => (window.isNavigating = false));
}

/** Makes each navigation wait for `whenReady`, unless the test passes `waitUntil` to watch the page load. */
function waitAfterNavigations(page: Page): void {
  for (const name of ['goto', 'reload', 'goBack', 'goForward', 'waitForURL'] as const) {
    const navigate = page[name];
    page[name] = async (...args: unknown[]) => {
      const response = await Reflect.apply(navigate, page, args);
      if (!('waitUntil' in Object(args.at(-1)))) await whenReady(page);
      return response;
    };
  }
}
