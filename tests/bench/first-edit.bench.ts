/**
 * Times a first visit to a chapter or a step, with an empty cache, over HTTP/1.1 with 150 ms of latency and 10 Mbit/s. As
 * soon as the card is interactive, the reader replaces a word in its code. All times count from opening the
 * page.
 */
import type { Browser, Page } from '@playwright/test';
import { bookSteps } from '../../src/generator/content/steps.ts';
import { type Bench, formatRatio, type Measures, median } from './bench.ts';

/** Visits per edit and build. The result's time varies by a fifth, depending on whether the picture loads first. */
const VISITS = 9;
const BYTES_PER_SECOND = 10e6 / 8;
const network = {
  offline: false,
  latency: 150,
  downloadThroughput: BYTES_PER_SECOND,
  uploadThroughput: BYTES_PER_SECOND,
};

/** A reader's edit: double-click the word in `token`, and type `replacement`. */
interface Edit {
  /** Undefined for chapter 3. */
  readonly step?: number;
  readonly file: string;
  readonly token: string;
  readonly replacement: string;
}

const edits: readonly Edit[] = [
  { file: 'scheduler.ts', token: '10', replacement: '-10' },
  { step: 14, file: 'plugin.ts', token: "'none'", replacement: 'node-3' },
  // Step 27's card opens with its YAML, which has another editor and no types to strip.
  { step: 27, file: 'deployment.yaml', token: 'nginx', replacement: 'server' },
  { step: 27, file: 'rollout.ts', token: "'400ms'", replacement: '500ms' },
];

const CARD = 'one-pod-cell:is([data-file^="steps/"], [data-chapter])';
/** The milestones to time. Each is reached in the first frame in which its selector matches. */
const moments = {
  'text and picture': '#picture svg',
  'live card': `${CARD} [data-action="run"]`,
  'live picture': ':is(one-pod-close-up, #picture)[data-ready]',
  editor: `${CARD} :is(.view-line, .cm-line)`,
  result: `${CARD} .status[data-tone="done"]`,
};

type Times = Record<string, number>;

export const bench: Bench = {
  name: 'first-edit',
  async run({ books, browser, steps }) {
    const measures: Measures = {};
    for (const edit of edits.filter(({ step }) => steps?.includes(step ?? 0) ?? true)) {
      const path = bookSteps().find(({ number }) => number === edit.step)?.path ?? '3-handoff/';
      const all = (await books()).map(({ url }) => ({ url, visits: [] as Times[] }));
      for (let count = 0; count < VISITS; count++)
        for (const { url, visits } of all) visits.push(await visit(await browser(), url + path, edit));
      for (const moment of Object.keys(moments)) {
        const [current = Number.NaN, other] = all.map(({ visits }) =>
          Math.round(median(visits.map((times) => times[moment] ?? Number.NaN))),
        );
        measures[`${edit.step ? `step ${edit.step}` : 'chapter 3'}, ${edit.file}, ${moment}`] =
          `${current} ms${other ? `, against ${other} ms: ${formatRatio(current, other)}` : ''}`;
      }
    }
    return measures;
  },
};

async function visit(browser: Browser, address: string, edit: Edit): Promise<Times> {
  // Block service workers, because their requests bypass network throttling.
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Network.enable');
  await devtools.send('Network.emulateNetworkConditions', network);
  await page.goto(address, { waitUntil: 'commit' });
  const [times] = await Promise.all([page.evaluate(timesOf, moments), makeEdit(page, edit)]);
  await page.close();
  return times;
}

async function makeEdit(page: Page, { file, token, replacement }: Edit): Promise<void> {
  // Check on every frame. A locator would only poll every half second.
  await page.waitForFunction((live) => document.querySelector(live), moments['live card']);
  await page.locator(`${CARD} [data-tab="${file}"]`).evaluate((tab: HTMLElement) => {
    if (tab.ariaSelected !== 'true') tab.click();
  });
  const { x, y } = await page
    .locator(`${CARD} .code`)
    .getByText(token)
    .first()
    .evaluate((word) => {
      word.scrollIntoView({ block: 'center', behavior: 'instant' });
      const { x, y, width, height } = word.getBoundingClientRect();
      return { x: x + width / 2, y: y + height / 2 };
    });
  await page.mouse.dblclick(x, y);
  await page.keyboard.insertText(replacement);
}

/** Runs in the page. Returns the time at which each selector first matches. */
async function timesOf(selectors: Record<string, string>): Promise<Times> {
  const times: Times = {};
  while (Object.keys(times).length < Object.keys(selectors).length) {
    if (performance.now() > 60_000)
      throw new Error(`After a minute, the page only has: ${Object.keys(times)}.`);
    await new Promise(requestAnimationFrame);
    for (const [moment, selector] of Object.entries(selectors))
      if (document.querySelector(selector)) times[moment] ??= performance.now();
  }
  return times;
}
