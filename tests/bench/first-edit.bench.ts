/**
 * Times a first visit to step 14, with an empty cache, over HTTP/1.1 with 150 ms of latency and 10 Mbit/s. As
 * soon as the card is interactive, the reader replaces a word in its code. All times count from opening the
 * page.
 */
import type { Browser, Page } from '@playwright/test';
import { type Bench, type Measures, median } from './bench.ts';

const VISITS = 7;
const BYTES_PER_SECOND = 10e6 / 8;
const network = {
  offline: false,
  latency: 150,
  downloadThroughput: BYTES_PER_SECOND,
  uploadThroughput: BYTES_PER_SECOND,
};

const CARD = 'one-pod-cell[data-file="steps/score.ts"]';
/** The milestones to time. Each is reached in the first frame in which its selector matches. */
const moments = {
  'text and picture': 'one-pod-close-up svg',
  'live card': `${CARD} [data-action="run"]`,
  'live picture': 'one-pod-close-up[data-ready]',
  editor: `${CARD} .view-line`,
  result: `${CARD} .result:not(.old) .output`,
};

type Times = Record<string, number>;

export const bench: Bench = {
  name: 'first-edit',
  async run({ books, browser }) {
    const all = (await books()).map(({ url }) => ({ url, visits: [] as Times[] }));
    for (let count = 0; count < VISITS; count++)
      for (const { url, visits } of all) visits.push(await visit(await browser(), url));
    const measures: Measures = {};
    for (const moment of Object.keys(moments)) {
      const [current = Number.NaN, other] = all.map(({ visits }) =>
        Math.round(median(visits.map((times) => times[moment] ?? Number.NaN))),
      );
      measures[moment] =
        `${current} ms${other ? `, against ${other} ms: ${Math.round((100 * current) / other)}%` : ''}`;
    }
    return measures;
  },
};

async function visit(browser: Browser, book: string): Promise<Times> {
  // Block service workers, because their requests bypass network throttling.
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Network.enable');
  await devtools.send('Network.emulateNetworkConditions', network);
  await page.goto(`${book}3-handoff/score/`, { waitUntil: 'commit' });
  const [times] = await Promise.all([page.evaluate(timesOf, moments), edit(page)]);
  await page.close();
  return times;
}

async function edit(page: Page): Promise<void> {
  // Check on every frame. A locator would only poll every half second.
  await page.waitForFunction((live) => document.querySelector(live), moments['live card']);
  const { x, y } = await page
    .locator(`${CARD} .code`)
    .getByText("'none'")
    .evaluate((word) => {
      word.scrollIntoView({ block: 'center', behavior: 'instant' });
      const { x, y, width, height } = word.getBoundingClientRect();
      return { x: x + width / 2, y: y + height / 2 };
    });
  await page.mouse.dblclick(x, y);
  await page.keyboard.insertText('node-3');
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
