/**
 * Times the Score workbench's 30 busy days (rounds of scheduling) after a weight change or a keystroke. Also
 * measures a plugin that reads all nodes, and the time and memory for 100 nodes.
 */
import { execFileSync } from 'node:child_process';
import { setTimeout } from 'node:timers/promises';
import type { Browser, Page } from '@playwright/test';
import { chooseStarter } from '../e2e/workbench.ts';
import { cloudExport } from '../engine/workbench/comparison/clusters.ts';
import { type Bench, type Measures, median } from './bench.ts';
import { TimedStep, type Timing } from './timed-step.ts';

const TURNS = 9;
const REST_MS = 300;
const LARGE_MS_MAX = 180_000;

/** A bin-packing plugin that scores a node relative to the fullest one, so each call reads all nodes. */
const READS_ALL_NODES = `import type { AnyPlugin } from '#engine';

export const plugin: AnyPlugin = {
  name: 'Yours',
  score(pod, node, state) {
    const most = Math.max(1, ...state.handle.nodes().map((each) => each.requested.milliCpu));
    return Math.round((100 * node.requested.milliCpu) / most);
  },
};

export const weight = 3;
`;

export const bench: Bench = {
  name: 'busy-day',
  async run(environment) {
    const browser = await environment.browser();
    const books = await environment.books();
    const measures: Measures = {};
    const report = (name: string, [current = 0, other]: readonly number[], goal?: number): void => {
      const ratio = other && `${(current / other).toFixed(2)} times the other book's ${Math.round(other)}`;
      measures[name] = ratio
        ? `${Math.round(current)}, ${ratio}${goal ? ` (goal: at most ${goal})` : ''}`
        : Math.round(current);
    };

    const steps: TimedStep[] = [];
    for (const { url } of books) steps.push(await openPacking(browser, url));
    report('30 days, ms', await takeTurns(steps, (step) => step.move()), 1.1);
    for (const step of steps) await step.openEditor();
    report('typing, ms', await takeTurns(steps, (step, turn) => step.type(9 - turn)), 1.1);
    for (const { page } of steps) await page.close();

    const readers: TimedStep[] = [];
    for (const { url } of books) readers.push(await openWith(browser, url, READS_ALL_NODES));
    report('30 days with nodes() in score, ms', await takeTurns(readers, (step) => step.move()));
    for (const { page } of readers) await page.close();

    const large: LargeRun[] = [];
    for (const { url } of books) large.push(await runLarge(browser, url));
    report(
      '100 nodes and 2,000 Pods, ms',
      large.map(({ ms }) => ms),
      1.1,
    );
    report(
      'another weight on those, ms',
      large.map(({ againMs }) => againMs),
      1.1,
    );
    report(
      'their peak memory, MB',
      large.map(({ peakMegabytes }) => peakMegabytes),
      1.25,
    );
    return measures;
  },
};

async function openPacking(browser: Browser, book: string): Promise<TimedStep> {
  const step = await TimedStep.open(browser, `${book}workbench/score/`);
  await chooseStarter(step.page, 'Pack tightly');
  await step.page.getByText('days meet the goal').waitFor();
  return step;
}

async function openWith(browser: Browser, book: string, plugin: string): Promise<TimedStep> {
  const step = await TimedStep.open(browser, `${book}workbench/score/`);
  await dropFile(step.page, 'plugin.ts', plugin);
  await step.page.locator('#picture:not([aria-busy]) .yours:not(.unmoved)').waitFor();
  return step;
}

const dropFile = (page: Page, name: string, text: string): Promise<void> =>
  page.getByRole('tablist').evaluate(
    (tabs, file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([file.text], file.name));
      tabs.dispatchEvent(new DragEvent('drop', { dataTransfer }));
    },
    { name, text },
  );

/** Returns each build's median time from a change until all 30 days are painted. */
async function takeTurns(
  steps: readonly TimedStep[],
  change: (step: TimedStep, turn: number) => Promise<Timing | undefined>,
): Promise<number[]> {
  const times = steps.map((): number[] => []);
  for (let turn = 0; turn < TURNS; turn++)
    for (const [index, step] of steps.entries()) {
      await setTimeout(REST_MS);
      times[index]?.push((await change(step, turn))?.ms ?? Number.NaN);
    }
  return times.map(median);
}

interface LargeRun {
  readonly ms: number;
  /** The time for a rerun after a weight change, in which only the reader's scheduler runs again. */
  readonly againMs: number;
  readonly peakMegabytes: number;
}

/**
 * Measures a run with 100 nodes and 2,000 Pods. Memory is the resident size of the browser's renderer
 * processes, which include the sandbox's worker. Needs `ps`.
 */
async function runLarge(browser: Browser, book: string): Promise<LargeRun> {
  const step = await openPacking(browser, book);
  const { page } = step;
  const devtools = await browser.newBrowserCDPSession();
  await dropFile(page, 'export.yaml', cloudExport(100, 2_000));
  const start = performance.now();
  const finished = page.locator('#picture:not([aria-busy]):has([data-node]):has([data-days="30"])');
  let peakKilobytes = 0;
  while ((await finished.count()) === 0) {
    if (performance.now() - start > LARGE_MS_MAX)
      throw new Error('The days didn’t fill in within three minutes.');
    await setTimeout(REST_MS);
    const { processInfo } = await devtools.send('SystemInfo.getProcessInfo');
    const renderers = processInfo.flatMap(({ type, id }) => (type === 'renderer' ? id : []));
    const sizes = execFileSync('ps', ['-o', 'rss=', '-p', renderers.join()], { encoding: 'utf8' }).split(
      '\n',
    );
    peakKilobytes = Math.max(
      peakKilobytes,
      sizes.reduce((sum, size) => sum + Number(size), 0),
    );
  }
  const ms = performance.now() - start;
  await setTimeout(REST_MS);
  const againMs = (await step.move())?.ms ?? Number.NaN;
  await page.close();
  return { ms, againMs, peakMegabytes: peakKilobytes / 1_024 };
}
