/**
 * Benchmarks a step's page in Chromium:
 * - The brotli size of the scripts loaded before any interaction.
 * - The time from a click to the output, on a cold page and on a rerun whose worker is already started.
 * - Frame times, work per frame and the longest task while scrubbing through runs with 1 and 200 Pods.
 */
import type { Page } from '@playwright/test';
import { pageOf } from '../e2e/cell-card.ts';
import { runCell, scriptBytes, sum } from '../e2e/downloaded.ts';
import { kubectl, openMap, playerOf, scrubberOf } from '../e2e/run-column.ts';
import { type Bench, type Measures, median } from './bench.ts';

const cell = 'steps/score.ts';
const COLD_PAGES = 7;
const WARM_RUNS = 50;
const PAUSE_MS = 250;
const SCRUB_FRAMES = 240;

export const bench: Bench = {
  name: 'page',
  async run({ site, browser }) {
    const { url } = await site();
    const chromium = await browser();
    const coldMs: number[] = [];
    const warmMs: number[] = [];
    let beforeBytes = 0;
    for (let count = 0; count < COLD_PAGES; count++) {
      const context = await chromium.newContext();
      const page = await context.newPage();
      await page.goto(new URL(pageOf(cell), url).href, { waitUntil: 'networkidle' });
      beforeBytes = sum(await scriptBytes(page));
      const { milliseconds } = await runCell(page, cell);
      coldMs.push(milliseconds);
      if (count === 0) {
        for (let run = 0; run < WARM_RUNS; run++) {
          await page.waitForTimeout(PAUSE_MS);
          warmMs.push((await runCell(page, cell)).milliseconds);
        }
      }
      await context.close();
    }
    const scrubbing = await (await chromium.newContext({ viewport: { width: 1280, height: 900 } })).newPage();
    await scrubbing.goto(new URL('4-node/sync-pod/', url).href, { waitUntil: 'networkidle' });
    await openMap(scrubbing);
    const headline = await scrub(scrubbing);
    await kubectl(
      scrubbing,
      'create deployment web --image nginx --replicas 200\nrollout status deployment web',
    );
    await playerOf(scrubbing).getByText('200 ready').first().waitFor({ timeout: 120_000 });
    const long = await scrub(scrubbing);
    await scrubbing.context().close();
    return {
      scriptBrotliBytesBeforeInteraction: beforeBytes,
      coldClickToOutputMs: median(coldMs),
      coldClickToOutputMsLimit: 300,
      rerunMs: median(warmMs),
      rerunMsLimit: 16,
      ...prefixKeys('scrub', headline),
      ...prefixKeys('scrub200Pods', long),
      longestTaskMsLimit: 50,
    };
  },
};

interface ScrubStats {
  readonly frameMs: number;
  readonly frameMs99: number;
  readonly workMs99: number;
  readonly longestTaskMs: number;
}

/** Drags the player's scrubber back and forth, with one move per frame, and measures the frames. */
async function scrub(page: Page): Promise<ScrubStats> {
  await scrubberOf(page).hover();
  await page.mouse.down();
  const { frames, work, tasks } = await scrubberOf(page).evaluate(async (scrubber, count) => {
    const { left, width } = scrubber.getBoundingClientRect();
    const tasks: number[] = [];
    const observer = new PerformanceObserver((list) =>
      tasks.push(...list.getEntries().map(({ duration }) => duration)),
    );
    observer.observe({ entryTypes: ['longtask'] });
    const frame = () => new Promise<number>(requestAnimationFrame);
    const frames: number[] = [];
    const work: number[] = [];
    let before = await frame();
    for (let index = 0; index < count; index++) {
      const fraction = Math.abs(((index * 7) % (2 * count)) - count) / count;
      scrubber.dispatchEvent(new PointerEvent('pointermove', { clientX: left + fraction * width }));
      const now = await frame();
      frames.push(now - before);
      before = now;
      // The player has already rendered this frame. Force a layout to include its cost.
      const started = performance.now();
      scrubber.getBoundingClientRect();
      work.push(performance.now() - now + (performance.now() - started));
    }
    await new Promise((settled) => setTimeout(settled, 200));
    observer.disconnect();
    return { frames, work, tasks };
  }, SCRUB_FRAMES);
  await page.mouse.up();
  return {
    frameMs: median(frames),
    frameMs99: percentile(frames, 0.99),
    workMs99: percentile(work, 0.99),
    longestTaskMs: Math.round(Math.max(0, ...tasks)),
  };
}

function percentile(values: readonly number[], part: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return Math.round((sorted[Math.floor((sorted.length - 1) * part)] ?? Number.NaN) * 100) / 100;
}

const prefixKeys = (name: string, figures: ScrubStats): Measures =>
  Object.fromEntries(
    Object.entries(figures).map(([key, value]) => [`${name}${key[0]?.toUpperCase()}${key.slice(1)}`, value]),
  );
