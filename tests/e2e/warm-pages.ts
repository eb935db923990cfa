/**
 * Lets the tests of one worker take turns on a page. Its process, its HTTP cache and its compiled scripts stay
 * warm, and everything that a test or the book has stored or changed is reset.
 */
import type { Browser, BrowserContext, BrowserContextOptions, Page } from '@playwright/test';

/** The options that can't change once a context exists. Each combination gets a page of its own. */
type FixedOptions = Pick<BrowserContextOptions, 'bypassCSP' | 'hasTouch' | 'isMobile'>;

type Addition = ReturnType<Page['exposeFunction']>;

/** A small file of the book, without scripts. A page waits there, because `about:blank` would end its process. */
const PARKING = 'icon.svg';

/** The events that tests listen to. */
const EVENTS = ['console', 'dialog', 'download', 'pageerror', 'request', 'response', 'websocket'];

export class WarmPages {
  readonly #browser: Browser;
  readonly #idle = new Map<string, WarmPage>();

  constructor(browser: Browser) {
    this.#browser = browser;
  }

  /** Lends a page to `runTest`, which returns whether the test passed. A failed test's page is closed. */
  async lend(options: FixedOptions, runTest: (page: Page) => Promise<boolean>): Promise<void> {
    const key = JSON.stringify(options);
    const warm =
      this.#idle.get(key) ?? new WarmPage(await (await this.#browser.newContext(options)).newPage());
    this.#idle.delete(key);
    if ((await runTest(warm.page)) && (await warm.reset())) this.#idle.set(key, warm);
    else await warm.page.context().close();
  }
}

class WarmPage {
  readonly page: Page;
  /** The current test's init scripts and exposed functions. */
  readonly #additions: Addition[] = [];
  readonly #visitedOrigins = new Set<string>();
  readonly #openDevTools: BrowserContext['newCDPSession'];
  #canReset = true;

  constructor(page: Page) {
    this.page = page;
    const context = page.context();
    this.#openDevTools = context.newCDPSession.bind(context);
    for (const target of [page, context])
      spyOn(target, ['addInitScript', 'exposeFunction'], (added) => this.#additions.push(added as Addition));
    // A fake clock, a DevTools session, a held request or a second tab can leave anything behind.
    const spoil = (): void => void (this.#canReset = false);
    spyOn(context.clock, ['install', 'pauseAt', 'setFixedTime', 'setSystemTime'], spoil);
    spyOn(context, ['newCDPSession', 'route'], spoil);
    spyOn(page, ['route'], spoil);
    context.on('page', spoil);
    page.on('close', spoil);
    page.on('framenavigated', (frame) => {
      if (/^(?:https?|file):/.test(frame.url())) this.#visitedOrigins.add(new URL(frame.url()).origin);
    });
    context.setOffline = () => {
      throw new Error('A warm cache would hide missing files. Add test.use(firstVisit).');
    };
  }

  /** Makes the page look like a new one to the next test. Returns false if that isn't possible. */
  async reset(): Promise<boolean> {
    const { page } = this;
    const context = page.context();
    const [origin, ...otherOrigins] = this.#visitedOrigins;
    const isAtBook = origin === undefined || origin === `http://localhost:${process.env.SITE_PORT}`;
    if (!this.#canReset || !isAtBook || otherOrigins.length > 0) return false;

    for (const target of [page, context]) for (const event of EVENTS) target.removeAllListeners(event);
    for (const added of this.#additions.splice(0)) await (await added).dispose();
    await Promise.all([context.clearCookies(), context.clearPermissions()]);
    if (origin === undefined) return true;

    // Leave the page first, because it may save work as it closes.
    await page.goto(PARKING, { waitUntil: 'load' });
    await page.evaluate(() => sessionStorage.clear());
    await page.mouse.move(-1, -1);
    const devTools = await this.#openDevTools(page);
    await devTools.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' });
    await devTools.send('Page.resetNavigationHistory');
    await devTools.detach();
    return true;
  }
}

/** Patches some of an object's methods, so that `onCall` gets the result of each call. */
function spyOn<Name extends string>(
  target: Record<NoInfer<Name>, (...args: never[]) => unknown>,
  names: readonly Name[],
  onCall: (result: unknown) => void,
): void {
  for (const name of names) {
    const method = target[name];
    target[name] = (...args) => {
      const result = method.apply(target, args);
      onCall(result);
      return result;
    };
  }
}
