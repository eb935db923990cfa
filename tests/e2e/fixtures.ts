/** Shared fixtures for the browser tests: lists of pages, helpers, and a check for console errors. */
import AxeBuilder from '@axe-core/playwright';
import { test as base, expect, type Locator, type Page } from '@playwright/test';
import type { EditorKind } from '../../src/browser/widgets/editor/load-editor.ts';
import { puzzlePath, puzzles } from '../../src/explain/first-day/puzzles.ts';
import { NIGHT } from '../../src/explain/night.ts';
import { bookSteps } from '../../src/generator/content/steps.ts';
import { chooseEditor } from './choose-editor.ts';
import { stabilizeBrowser } from './ready-pages.ts';
import { skipWarmUp } from './skip-warm-up.ts';
import { WarmPages } from './warm-pages.ts';

export { setRunLimit, whenReady } from './ready-pages.ts';
export { expect, stabilizeBrowser };

/** The pages of the steps, in their order, as paths below the base URL. */
export const stepPages = bookSteps().map(({ path }) => path);

export const puzzlePages = puzzles.map(puzzlePath);

/** The main pages other than steps: the title page, chapters, the course, the lab and the Playground. */
export const pages = [
  '',
  '0-prologue/',
  '1-client/',
  '2-gate/',
  '3-handoff/',
  '4-node/',
  '5-first-breath/',
  '7-life/',
  '6-epilogue/',
  '8-small/',
  '8-small/scheduler/',
  '8-small/controller/',
  '8-small/your-cluster/',
  '8-small/your-machine/',
  'lab/',
  'playground/',
] as const;

export const chapterPages: readonly string[] = pages.filter((path) => /^[1-5]-/.test(path));

/** Part 2's steps and puzzles, in the order in which Next leads through them. */
export const routePages: readonly string[] = puzzles.flatMap((puzzle) => [
  ...puzzle.steps.map((number) => stepPages[number - 1] ?? ''),
  puzzlePath(puzzle),
]);

/** The pages that Next leads through from Part 2's first page. */
export const readingOrder: readonly string[] = [
  '0-prologue/',
  ...routePages,
  '7-life/',
  ...stepPages.filter((path) => path.startsWith('7-life/')),
  NIGHT.path,
];

/** One page of each kind. Some checks use this sample, and only cover every page in a soak run. */
export const onePageOfEachKind: readonly string[] = [
  '',
  '0-prologue/',
  '3-handoff/',
  '3-handoff/score/',
  'lab/',
  'playground/',
];

/** The reference pages. They're simple lists of entries, so one test can cover all of them. */
export const referencePages = [
  'search/',
  'errors/',
  'source/',
  'about/',
  'extras/',
  'first-day/',
  'glossary/',
  'guides/',
  'guides/cli/',
  'reference/',
  'reference/controllers/',
  'engine-tour/',
  'kubernetes-source/',
  'claims/',
  'licenses/',
] as const;

/**
 * Returns a local server's address with the host name `localhost.`, which the book treats as a public host.
 * Chromium still allows service workers there without HTTPS.
 */
export const asPublicHost = (url: string): string => url.replace('//localhost:', '//localhost.:');

export const desktop = { width: 1280, height: 900 };
export const phone = { width: 360, height: 780 };
export const smallest = { width: 320, height: 640 };

export interface SiteFixtures {
  /** The reader's editor preference. `device` means no preference, so a device with a mouse gets Monaco. */
  editor: EditorKind | 'device';
  /** Whether the sandbox's spare workers warm up. */
  warmsUp: boolean;
  /** Whether the test gets a new browser profile. Otherwise, it gets a warm page that has been reset. */
  isFirstVisit: boolean;
  /**
   * The errors that the page logged or threw. It must be empty after each test, so a test that expects errors
   * clears it with `consoleErrors.length = 0`.
   */
  consoleErrors: string[];
}

/** Returns an array that collects the errors that a page logs or throws from now on. */
export function collectErrors(page: Page): string[] {
  const errors: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(`${message.text()} (${message.location().url})`);
  });
  page.on('pageerror', (error) => errors.push(String(error)));
  return errors;
}

/**
 * Options for `test.use` that restore a real reader's settings, for tests of timing, races or a whole
 * journey. By default, tests save time with CodeMirror, a warm page, no animations and no engine warm-up.
 */
export const asReader = {
  editor: 'device',
  warmsUp: true,
  reducedMotion: 'no-preference',
  isFirstVisit: true,
} as const;

/** The option for `test.use` that gives each test a new browser profile, for tests of loading, links or storage. */
export const firstVisit = { isFirstVisit: true } as const;

export const test = base.extend<SiteFixtures, { warmPages: WarmPages }>({
  editor: ['codemirror', { option: true }],
  warmsUp: [false, { option: true }],
  isFirstVisit: [false, { option: true }],
  reducedMotion: 'reduce',
  browser: [({ browser }, use) => use(stabilizeBrowser(browser)), { scope: 'worker' }],
  warmPages: [({ browser }, use) => use(new WarmPages(browser)), { scope: 'worker' }],
  context: async (
    {
      browser,
      warmPages,
      isFirstVisit,
      javaScriptEnabled,
      serviceWorkers,
      permissions,
      bypassCSP,
      hasTouch,
      isMobile,
    },
    use,
    testInfo,
  ) => {
    if (isFirstVisit || !javaScriptEnabled || serviceWorkers === 'allow' || permissions) {
      const context = await browser.newContext();
      await use(context);
      return context.close();
    }
    await warmPages.lend({ bypassCSP, hasTouch, isMobile }, async (page) => {
      await use(page.context());
      return testInfo.status === 'passed';
    });
  },
  page: async ({ context, editor, warmsUp, viewport, colorScheme, reducedMotion }, use) => {
    if (editor !== 'device') await chooseEditor(context, editor);
    if (!warmsUp) await skipWarmUp(context);
    const page = context.pages()[0] ?? (await context.newPage());
    // A warm page still has the last test's window and media.
    if (viewport) await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme, reducedMotion, forcedColors: 'none', media: null });
    // A chapter and the whole engine exceed the default buffer of 250 resource timings.
    await page.addInitScript(() => performance.setResourceTimingBufferSize(2_000));
    await use(page);
  },
  consoleErrors: [
    async ({ page }, use) => {
      const errors = collectErrors(page);
      await use(errors);
      expect(errors, 'errors in the console').toEqual([]);
    },
    { auto: true },
  ],
});

/**
 * Runs axe on the page, or on the selector `part`, and returns each violation's rule, element and reason.
 * With `again`, only runs the rules that depend on the color scheme or the width.
 */
export async function findAxeViolations(
  page: Page,
  { part, again }: { part?: string; again?: boolean } = {},
) {
  const axe = new AxeBuilder({ page })
    // For speed, avoid axe's extra page, and skip the results of the thousands of elements that pass.
    .setLegacyMode(true)
    .options({ resultTypes: ['violations'] });
  if (part) axe.include(part);
  if (again) axe.withRules(['color-contrast', 'target-size', 'scrollable-region-focusable']);
  const results = await axe.analyze();
  return results.violations.flatMap(({ id, nodes }) =>
    nodes.map(({ target, any }) => ({ id, target, why: any[0]?.message })),
  );
}

/**
 * Removes repetitive content, because axe needs a second for a few hundred words: a program's lines after the
 * fifth, and the later entries of a reference page.
 */
export const removeRepetitiveContent = (page: Page) =>
  page
    .locator('pre .line:nth-child(n + 6), article:nth-of-type(n + 12), li:nth-child(n + 3):has(> .evidence)')
    .evaluateAll((alike) => alike.map((element) => element.remove()));

/** The loader's banner, which names the parts that the page couldn't load. */
export const missingPartsOf = (page: Page): Locator =>
  page.getByRole('alert').filter({ hasText: 'Couldn’t load' });

/** How far the page can be scrolled sideways, in pixels. */
export const overflow = (page: Page) =>
  page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);

/**
 * Returns the texts that their boxes clip horizontally. Ignores score bars, which may be shorter than their
 * number, and tables that scroll.
 */
export const findClippedTexts = (part: Locator): Promise<string[]> =>
  part.evaluate((element) =>
    [element, ...element.querySelectorAll<HTMLElement>('*')]
      .filter(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth + 1 && clientWidth > 0)
      .filter((box) => !box.matches('.visually-hidden, .track span, .sideways'))
      .filter((box) => getComputedStyle(box).overflowX !== 'visible')
      .map(({ textContent }) => textContent?.slice(0, 80) ?? ''),
  );

/** Returns the sum of all layout shifts since the page opened, including those that follow input. */
export const layoutShift = (page: Page) =>
  page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        let sum = 0;
        new PerformanceObserver((list) => {
          for (const entry of list.getEntries()) sum += (entry as PerformanceEntry & { value: number }).value;
        }).observe({ type: 'layout-shift', buffered: true });
        requestAnimationFrame(() => setTimeout(() => resolve(sum)));
      }),
  );

/** Scrolls through the whole page, to trigger lazy loading and layout shifts. */
export async function readThrough(page: Page) {
  await page.evaluate(async () => {
    const frame = () => new Promise(requestAnimationFrame);
    for (let y = 0; y < document.documentElement.scrollHeight; y += innerHeight / 2) {
      scrollTo({ top: y, behavior: 'instant' });
      await frame();
    }
    await frame();
  });
}

/** Holds back the requests for these addresses until the returned function is called, to force the order of a race. */
export async function holdBack(page: Page, address: string | RegExp): Promise<() => void> {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(address, (route) => released.then(() => route.continue()));
  return release;
}

/** Resolves when the page has fetched the file at `path`, and no other file has arrived for a moment. */
async function waitForFetchesToSettle(page: Page, path: string): Promise<void> {
  await page.waitForFunction((wanted) => {
    const fetched = performance.getEntriesByType('resource') as PerformanceResourceTiming[];
    const last = Math.max(...fetched.map(({ responseEnd }) => responseEnd));
    return fetched.some(({ name }) => name.includes(wanted)) && performance.now() - last > 700;
  }, path);
}

/** Waits for the downloads that follow a first run: the rest of the engine, and the page's lazy scripts. */
export const waitForPrefetches = (page: Page): Promise<void> => waitForFetchesToSettle(page, '/on-demand.js');
