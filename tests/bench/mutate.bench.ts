/**
 * The time from a keystroke in Mutate's hook until the table shows its change. The hook changes each Pod's `spec`, so
 * the page then checks whether the Pods still run. For `table`, the next keystroke comes while it does. `lastVerdict`
 * waits for the check to end.
 */
import type { Browser, Page } from '@playwright/test';
import { type Bench, median } from './bench.ts';

const HASTY_KEYS = 'abcdefghi';
const PATIENT_KEYS = 'jklmn';
const PAUSE_MS = 300;

type Times = Record<'table' | 'lastVerdict', number[]>;

export const bench: Bench = {
  name: 'mutate',
  async run({ books, browser }) {
    const visits: Times[] = [];
    for (const { url } of await books()) visits.push(await visit(await browser(), url));
    const compared = (name: keyof Times): string => {
      const [own = Number.NaN, other] = visits.map((times) => Math.round(median(times[name])));
      return `${own} ms${other ? `, against ${other} ms: ${Math.round((100 * own) / other)}%` : ''}`;
    };
    return { table: compared('table'), lastVerdict: compared('lastVerdict') };
  },
};

async function visit(browser: Browser, book: string): Promise<Times> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  await page.goto(`${book}workbench/mutate/`);
  await page.locator('#picture[data-ready]').waitFor();
  await page.locator(':is(.code .line, .view-line):visible', { hasText: 'metadata.labels' }).first().click();
  await page.locator('.monaco-editor :focus').waitFor({ state: 'attached' });
  await page.keyboard.press('End');
  let name = 'host-x';
  await page.keyboard.insertText(` spec.hostname = '${name}'`);
  await page.keyboard.press('ArrowLeft');
  await shows(page, name);
  const timeKeys = async (keys: string, wait?: (page: Page) => Promise<unknown>): Promise<number[]> => {
    const times: number[] = [];
    for (const key of keys) {
      await page.waitForTimeout(PAUSE_MS);
      name += key;
      const start = performance.now();
      await page.keyboard.press(key);
      await shows(page, name);
      await wait?.(page);
      times.push(performance.now() - start);
    }
    return times;
  };
  const table = await timeKeys(HASTY_KEYS);
  await hasLastVerdict(page);
  const lastVerdict = await timeKeys(PATIENT_KEYS, hasLastVerdict);
  await page.close();
  return { table, lastVerdict };
}

const shows = (page: Page, text: string): Promise<unknown> =>
  page.waitForFunction((wanted) => document.querySelector('.requests')?.textContent?.includes(wanted), text);

/** Some samples have an image that we don't know. The table says so once all Pods have been checked. */
const hasLastVerdict = (page: Page): Promise<unknown> => shows(page, 'we can’t check');
