/** Checks the limits on compressed download size, before any interaction and up to a cell's first run. */

import { globSync, readFileSync } from 'node:fs';
import { soakUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { READING_AFTER_MS } from '../../src/browser/base/dom/first-interaction.ts';
import { clusterChapters } from '../../src/explain/chapters/chapters.ts';
import { bookSteps } from '../../src/generator/content/steps.ts';
import { runCell, scriptBytes, sum } from './downloaded.ts';
import {
  type Download,
  enableDataSaver,
  listImports,
  measureFirstDownload,
  pagesToVisit,
  pathsOf,
  readFirstDownload,
} from './first-download.ts';
import {
  asReader,
  expect,
  holdBack,
  onePageOfEachKind,
  pages,
  puzzlePages,
  stepPages,
  test,
} from './fixtures.ts';

test.use(asReader);

// Run all tests in one worker, so that each script is only compressed once.
test.describe.configure({ mode: 'default' });

/**
 * Returns a page's script budget. It's higher for the title page, which plays its story before any click,
 * for a chapter, which draws the same world, and for the Playground, which opens with an editor and a terminal.
 */
const bytesMax = (path: string): number =>
  ({ '': 85_000, 'playground/': 210_000 })[path] ??
  (clusterChapters.some(({ slug }) => path === `${slug}/`) ? 127_000 : 63_000);

/** These pages share a few modules with the cards, so a change to the chunks can make them load a whole card. */
const pagesWithoutCards = ['8-small/your-machine/', 'your-work/', 'reference/'];

for (const path of new Set([...pages, ...stepPages, ...puzzlePages, ...pagesWithoutCards])) {
  test(
    `/${path}: at most ${bytesMax(path) / 1000} kB of script before the first interaction`,
    soakUnless([...onePageOfEachKind, ...pagesWithoutCards].includes(path)),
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

/** About 15% more than the largest page of each kind. `npm run bench -- size` prints each page's figures. */
const firstDownloadLimits = {
  step: { bytes: 850_000, requests: 58 },
  chapter: { bytes: 820_000, requests: 82 },
  playground: { bytes: 1_220_000, requests: 115 },
} as const;

function expectWithinLimits(kind: keyof typeof firstDownloadLimits, path: string, download: Download): void {
  const { bytes, requests } = firstDownloadLimits[kind];
  const message = `/${path}\n${formatSizes(download)}`;
  expect.soft(pathsOf(download), message).toContainEqual(expect.stringContaining('first-run.json'));
  expect.soft(sum(download), message).toBeLessThanOrEqual(bytes);
  expect.soft(pathsOf(download).length, message).toBeLessThanOrEqual(requests);
}

test('every step’s first download is within the limits', () => {
  for (const step of bookSteps()) expectWithinLimits('step', step.path, readFirstDownload('dist', step));
});

// The chapters share their scripts, so two of them are enough outside a soak run.
for (const path of pagesToVisit)
  test(
    `/${path}: the first download is within the limits`,
    soakUnless(!/^[124]-/.test(path)),
    async ({ page }) => {
      expectWithinLimits(
        path === 'playground/' ? 'playground' : 'chapter',
        path,
        await measureFirstDownload(page, path),
      );
    },
  );

for (const step of bookSteps().filter(({ number }) => [7, 14, 27].includes(number)))
  test(
    `/${step.path}: the calculated first download is within 5% of a browser’s`,
    soakUnless(step.name === 'rollout'),
    async ({ page }) => {
      await enableDataSaver(page);
      await page.goto(step.path);
      const { outputAt } = await runCell(page, `steps/${step.name}.ts`);
      const measured = await scriptBytes(page, outputAt);
      const ratio = sum(measured) / sum(readFirstDownload('dist', step));
      expect(Math.abs(ratio - 1), formatSizes(measured)).toBeLessThan(0.05);
      await expect(page.locator('link[rel="stylesheet"]')).toHaveCount(2);
    },
  );

test('the pages’ chunks have no import cycles, which could run a module before its imports', () => {
  const names = globSync('*.js', { cwd: 'dist/_astro' }).filter((name) => !/^monaco-|\.worker-/.test(name));
  const imports = new Map(
    names.map((name) => [name, listImports(readFileSync(`dist/_astro/${name}`, 'utf8'))]),
  );
  const importsItself = (name: string): boolean => {
    const reached = new Set(imports.get(name));
    for (const each of reached) for (const next of imports.get(each) ?? []) reached.add(next);
    return reached.has(name);
  };
  expect(names).not.toEqual([]);
  expect(names.filter(importsItself)).toEqual([]);
});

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
