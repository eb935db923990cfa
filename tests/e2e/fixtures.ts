/** What every site test needs: pages of the book by name, and a guard that fails a test whose page complains. */
import AxeBuilder from '@axe-core/playwright';
import { test as base, expect, type Locator, type Page } from '@playwright/test';
import type { EditorKind } from '../../src/browser/widgets/editor/load-editor.ts';
import { bookSteps } from '../../src/build/book/steps.ts';
import { chooseEditor } from './choose-editor.ts';
import { steady } from './ready-pages.ts';
import { skipWarmUp } from './skip-warm-up.ts';

export { setRunLimit, whenReady } from './ready-pages.ts';
export { expect, steady };

/** The pages of the steps, in their order, as paths below the base URL. */
export const stepPages = bookSteps().map(({ path }) => path);

/** Every other page to read or to try things on. */
export const pages = [
  '',
  '0-prologue/',
  '1-client/',
  '2-gate/',
  '3-handoff/',
  '4-node/',
  '5-first-breath/',
  '7-life/',
  '8-small/',
  '8-small/scheduler/',
  '8-small/controller/',
  '8-small/your-cluster/',
  '8-small/your-machine/',
  '6-epilogue/',
  'lab/',
  'playground/',
] as const;

/** The pages that Next leads through: each chapter's own page, its steps, and its questions. */
export const readersWay: readonly string[] = pages
  .filter((path) => /^\d-/.test(path))
  .flatMap((chapter) => {
    const steps = stepPages.filter((step) => step.startsWith(chapter));
    return steps.length > 0 ? [chapter, ...steps, `${chapter}questions/`] : [chapter];
  });

/** One page of each kind, for the checks that only a soak makes on every page. */
export const onePageOfEachKind: readonly string[] = [
  '',
  '0-prologue/',
  '3-handoff/',
  '3-handoff/score/',
  'lab/',
  'playground/',
];

/** Where things are looked up: entries one below the other, so one test looks at all of these pages. */
export const lookups = [
  'search/',
  'errors/',
  'source/',
  'about/',
  'extras/',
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

export const desktop = { width: 1280, height: 900 };
export const phone = { width: 360, height: 780 };
export const smallest = { width: 320, height: 640 };

export interface SiteFixtures {
  /** The editor that the reader has chosen. With `device`, they haven't, so a mouse gets Monaco. */
  editor: EditorKind | 'device';
  /** Whether the sandbox's spare workers warm up. */
  warmsUp: boolean;
  /**
   * What the page logged as an error, or threw. Checked after each test; a test that provokes an error empties it
   * (`consoleErrors.length = 0`) once it has looked.
   */
  consoleErrors: string[];
}

/** What a page logs as an error, or throws, from now on. */
export function errorsOf(page: Page): string[] {
  const errors: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(`${message.text()} (${message.location().url})`);
  });
  page.on('pageerror', (error) => errors.push(String(error)));
  return errors;
}

/**
 * By default, a test's page has the light editor, no animations and no warm-up, which saves much of its time.
 * `test.use(asReader)` gives it what a reader gets. Use that for a test of timing, races or a whole journey.
 */
export const asReader = { editor: 'device', warmsUp: true, reducedMotion: 'no-preference' } as const;

export const test = base.extend<SiteFixtures>({
  editor: ['codemirror', { option: true }],
  warmsUp: [false, { option: true }],
  reducedMotion: 'reduce',
  browser: [({ browser }, use) => use(steady(browser)), { scope: 'worker' }],
  context: async ({ context, editor, warmsUp }, use) => {
    if (editor !== 'device') await chooseEditor(context, editor);
    if (!warmsUp) await skipWarmUp(context);
    await use(context);
  },
  page: async ({ page }, use) => {
    // A chapter and all of the engine are more files than the 250 that a browser remembers by itself.
    await page.addInitScript(() => performance.setResourceTimingBufferSize(2_000));
    await use(page);
  },
  consoleErrors: [
    async ({ page }, use) => {
      const errors = errorsOf(page);
      await use(errors);
      expect(errors, 'errors in the console').toEqual([]);
    },
    { auto: true },
  ],
});

/**
 * What axe finds wrong with a page, or with a part of it: the rule, the element and why.
 * @param again it has been looked at in another scheme or width, so only what these may change is
 */
export async function violations(page: Page, { part, again }: { part?: string; again?: boolean } = {}) {
  const axe = new AxeBuilder({ page })
    // What passes is thousands of elements, and it would be sent here from a page of its own.
    .setLegacyMode(true)
    .options({ resultTypes: ['violations'] });
  if (part) axe.include(part);
  if (again) axe.withRules(['color-contrast', 'target-size', 'scrollable-region-focusable']);
  const found = await axe.analyze();
  return found.violations.flatMap(({ id, nodes }) =>
    nodes.map(({ target, any }) => ({ id, target, why: any[0]?.message })),
  );
}

/**
 * Takes away what is alike for axe, which needs a second for a few hundred words: the lines of a program after the first
 * five, and entries of a page to look things up in.
 */
export const removeAlike = (page: Page) =>
  page
    .locator('pre .line:nth-child(n + 6), article:nth-of-type(n + 12), li:nth-child(n + 3):has(> .evidence)')
    .evaluateAll((alike) => alike.map((element) => element.remove()));

/** How far the page can be scrolled sideways, in pixels. */
export const overflow = (page: Page) =>
  page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);

/** The texts that end where their box does, though they go on. A score's bar may be too short for its number, and a table scrolls. */
export const cutOff = (part: Locator): Promise<string[]> =>
  part.evaluate((element) =>
    [element, ...element.querySelectorAll<HTMLElement>('*')]
      .filter(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth + 1 && clientWidth > 0)
      .filter((box) => !box.matches('.visually-hidden, .track span, .sideways'))
      .filter((box) => getComputedStyle(box).overflowX !== 'visible')
      .map(({ textContent }) => textContent?.slice(0, 80) ?? ''),
  );

/** The sum of all layout shifts since the page opened, those after input too. */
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

/** Scrolls through the whole page as a reader would, so that whatever loads or moves on the way does. */
export async function readThrough(page: Page) {
  await page.evaluate(async () => {
    const frame = () => new Promise(requestAnimationFrame);
    for (let y = 0; y < document.documentElement.scrollHeight; y += innerHeight / 2) {
      scrollTo({ top: y, behavior: 'instant' });
      await frame();
    }
    scrollTo({ top: 0, behavior: 'instant' });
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
export async function fetchingRests(page: Page, path: string): Promise<void> {
  await page.waitForFunction((wanted) => {
    const fetched = performance.getEntriesByType('resource') as PerformanceResourceTiming[];
    const last = Math.max(...fetched.map(({ responseEnd }) => responseEnd));
    return fetched.some(({ name }) => name.includes(wanted)) && performance.now() - last > 700;
  }, path);
}

/** Resolves when the page has everything that it fetches after a first run: the rest of the engine, and its own parts. */
export const everythingFetched = (page: Page): Promise<void> => fetchingRests(page, '/runtime/on-demand.js');
