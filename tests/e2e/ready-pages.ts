/** Makes a browser's pages independent of the machine's speed: navigations wait until the page is ready, and runs get more time. */
import type { Browser, BrowserContext, Page } from '@playwright/test';
import { BOOK_RUN_TIMEOUT_MS } from '../../src/runtime/protocol.ts';

declare global {
  interface Window {
    /** The page is about to be replaced, or hasn't been told about its new hash yet. */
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
  );
}

/** Sets the time limit of the open document's edited programs. By default, they get as long as the book's own. */
export const setRunLimit = (page: Page, limit: number | 'readers' = BOOK_RUN_TIMEOUT_MS): Promise<void> =>
  page.evaluate(assignRunLimit, limit);

function assignRunLimit(limit: number | 'readers'): void {
  document.runLimitMs = limit === 'readers' ? undefined : limit;
}

/** Prepares every context that this browser opens from now on, including that of `browser.newPage()`. */
export function steady(browser: Browser): Browser {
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

/** A test that passes `waitUntil` wants to see the page while it opens. */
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
