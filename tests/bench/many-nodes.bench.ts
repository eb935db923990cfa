/**
 * Benchmarks a cell with 1,000 nodes and 200 Pods in Chromium. Times a rerun with a changed ScorePlugin until
 * the output is drawn (goal: under a second), and the frames while its table is scrolled.
 */
import type { Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { manyNodesProgram } from '../e2e/many-nodes-program.ts';
import { type Bench, median } from './bench.ts';

const RERUNS = 9;
const SCROLL_FRAMES = 120;

export const bench: Bench = {
  name: 'many-nodes',
  async run({ site, browser }) {
    const { url } = await site();
    const page = await (await browser()).newPage();
    await page.goto(new URL('3-handoff/score/', url).href, { waitUntil: 'networkidle' });
    const sampled = await timeReruns(page, '');
    const frames = await scroll(page);
    const all = await timeReruns(page, ', config: { percentageOfNodesToScore: 100 }');
    await page.close();
    return {
      rerunMs: median(sampled),
      rerunMsWorst: Math.round(Math.max(...sampled)),
      rerunMsAim: 1_000,
      rerunAllNodesScoredMs: median(all),
      scrollFrameMs: median(frames),
      scrollFrameMsWorst: Math.round(Math.max(...frames)),
      scrollFramesOver50Ms: frames.filter((milliseconds) => milliseconds > 50).length,
    };
  },
};

async function timeReruns(page: Page, extraOptions: string): Promise<number[]> {
  const milliseconds: number[] = [];
  for (let count = 0; count <= RERUNS; count++) {
    const program = manyNodesProgram(`(node.pods.length + ${count}) % 100`, extraOptions);
    const took = await page
      .locator('one-pod-cell[data-file="handoff/prefer-quiet-nodes.ts"]')
      .evaluate(async (element, text) => {
        const cell = element as CellElement;
        await cell.cell.write(text, 'typed');
        const started = performance.now();
        cell.querySelector<HTMLElement>('[data-action="run"]')?.click();
        await new Promise((ended) =>
          cell.cell.runs.running.subscribe((running) => running || ended(undefined)),
        );
        await new Promise(requestAnimationFrame);
        const took = performance.now() - started;
        if (!cell.querySelector('[data-part="output"] .long-table')) throw new Error(cell.textContent);
        // Let the next run's worker start up, as it would while a reader looks at the output.
        await new Promise((ready) => setTimeout(ready, 1_000));
        return took;
      }, program);
    if (count > 0) milliseconds.push(took);
  }
  return milliseconds;
}

/** Scrolls the table at a constant speed, and returns the times between frames. */
function scroll(page: Page): Promise<number[]> {
  return page.locator('.long-table').evaluate(async (element, count) => {
    const scroller = element as HTMLElement;
    element.scrollIntoView();
    const times: number[] = [];
    let before = await new Promise(requestAnimationFrame);
    for (let frame = 1; frame <= count; frame++) {
      scroller.scrollTop = ((scroller.scrollHeight - scroller.clientHeight) * frame) / count;
      const now = await new Promise(requestAnimationFrame);
      times.push(now - before);
      before = now;
    }
    return times;
  }, SCROLL_FRAMES);
}
