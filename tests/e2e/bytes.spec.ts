/** Checks the limits on compressed download size, before any interaction and up to a cell's first run. */

import type { Page } from '@playwright/test';
import { READING_AFTER_MS } from '../../src/browser/base/dom/first-interaction.ts';
import { clusterChapters } from '../../src/explain/chapters/chapters.ts';
import { oneThenSoak, soakUnless } from '../soak.ts';
import { runCell, scriptBytes, sum } from './downloaded.ts';
import {
  asReader,
  expect,
  holdBack,
  onePageOfEachKind,
  pages,
  stepPages,
  test,
  waitForFetchesToSettle,
} from './fixtures.ts';

test.use(asReader);

// Run all tests in one worker, so that each script is only compressed once.
test.describe.configure({ mode: 'default' });

/**
 * Returns a page's script budget. It's higher for the title page, which plays its story before any click,
 * for a chapter, which draws the same world, and for the Playground, which opens with an editor and a terminal.
 */
const bytesMax = (path: string): number =>
  ({ '': 85_000, 'playground/': 180_000 })[path] ??
  (clusterChapters.some(({ slug }) => path === `${slug}/`) ? 100_000 : 55_000);

for (const path of [...pages, ...stepPages]) {
  test(
    `/${path}: at most ${bytesMax(path) / 1000} kB of script before the first interaction`,
    soakUnless(onePageOfEachKind.includes(path)),
    async ({ page }) => {
      await page.goto(path, { waitUntil: 'networkidle' });
      // Browsers send this event if a page loads under a resting pointer. It isn't an interaction.
      await page.evaluate(() =>
        document.body.dispatchEvent(new PointerEvent('pointermove', { bubbles: true })),
      );
      // No download should follow, so there's no event to wait for.
      await page.waitForTimeout(300);
      const loadedAt = await page.evaluate(
        () => (performance.getEntriesByType('navigation')[0] as PerformanceNavigationTiming).loadEventStart,
      );
      const bytes = await scriptBytes(page, loadedAt + READING_AFTER_MS);
      expect(sum(bytes), formatSizes(bytes)).toBeLessThanOrEqual(bytesMax(path));
    },
  );
}

const FIRST_RUN_MAX = 247_000;

/** Turns on the browser's data saver, which disables prefetching, so only what the run needs is counted. */
const enableDataSaver = (page: Page) =>
  page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));

const stepsWithCode = [
  ['2-gate/mutating-admission/', 'steps/mutating-admission.ts'],
  ['3-handoff/score/', 'steps/score.ts'],
] as const;

for (const [path, file] of stepsWithCode) {
  test(`/${path}: at most 247 kB of script from opening the page to the first output of ${file}`, async ({
    page,
  }) => {
    await enableDataSaver(page);
    await page.goto(path, { waitUntil: 'networkidle' });
    const { outputAt } = await runCell(page, file);
    const bytes = await scriptBytes(page, outputAt);
    expect([...bytes.keys()].filter((name) => name.endsWith('first-run.json'))).toHaveLength(1);
    expect(sum(bytes), formatSizes(bytes)).toBeLessThanOrEqual(FIRST_RUN_MAX);
  });
}

for (const [[path, file], details] of oneThenSoak(stepsWithCode, 1))
  test(
    `/${path}: at most 74 requests, from opening it through a key press to its first result`,
    details,
    async ({ page }) => {
      await page.goto(path);
      await page.keyboard.press('Shift');
      // Wait for everything that the key press prefetches, so that all of it is counted.
      await page.locator('one-pod-close-up[data-ready]').waitFor();
      await waitForFetchesToSettle(page, '/first-run.json');
      const { outputAt } = await runCell(page, file);
      const requests = await page.evaluate(
        (end) =>
          performance
            .getEntries()
            .filter(({ name, startTime }) => name.startsWith('http') && startTime < end)
            .map(({ name }) => name),
        outputAt,
      );
      expect(requests.filter((name) => name.endsWith('.css'))).toHaveLength(2);
      expect(requests.length, requests.join('\n')).toBeLessThanOrEqual(74);
    },
  );

test('a step loads its styles and scripts without waiting for its fonts, and then prefetches the engine', async ({
  page,
}) => {
  const release = await holdBack(page, /_astro\/fonts\./);
  const answers = ['styles', 'base', 'card'].map((name) => page.waitForResponse(`**/_astro/${name}.*`));
  await page.goto('3-handoff/score/', { waitUntil: 'commit' });
  for (const answer of answers) expect((await answer).ok()).toBe(true);
  const engine = page.waitForResponse(/first-run\.json/);
  release();
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  expect((await engine).ok()).toBe(true);
});

const formatSizes = (bytes: ReadonlyMap<string, number>) =>
  [...bytes].map(([name, size]) => `${name} ${size}`).join('\n');
