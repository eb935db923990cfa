/**
 * Times a keystroke in the Mutate workbench's hook. The hook changes each Pod's `spec`, so the page updates
 * its table and then checks whether the Pods still run. `table` is the time until the table updates, while
 * the previous check is still running. `lastVerdict` is the time until the check ends.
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
    const formatComparison = (name: keyof Times): string => {
      const [current = Number.NaN, other] = visits.map((times) => Math.round(median(times[name])));
      return `${current} ms${other ? `, against ${other} ms: ${Math.round((100 * current) / other)}%` : ''}`;
    };
    return { table: formatComparison('table'), lastVerdict: formatComparison('lastVerdict') };
  },
};

async function visit(browser: Browser, book: string): Promise<Times> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  await page.goto(`${book}workbench/mutate/`);
  await page.locator('#picture[data-ready]').waitFor();
  await page.locator(':is(.code .line, .view-line):visible', { hasText: '...metadata' }).first().click();
  await page.locator('.monaco-editor :focus').waitFor({ state: 'attached' });
  await page.keyboard.press('End');
  let name = 'host-x';
  await page.keyboard.insertText(` spec.hostname = '${name}'`);
  await page.keyboard.press('ArrowLeft');
  await waitForText(page, name);
  const timeKeys = async (keys: string, wait?: (page: Page) => Promise<unknown>): Promise<number[]> => {
    const times: number[] = [];
    for (const key of keys) {
      await page.waitForTimeout(PAUSE_MS);
      name += key;
      const start = performance.now();
      await page.keyboard.press(key);
      await waitForText(page, name);
      await wait?.(page);
      times.push(performance.now() - start);
    }
    return times;
  };
  const table = await timeKeys(HASTY_KEYS);
  await waitForLastVerdict(page);
  const lastVerdict = await timeKeys(PATIENT_KEYS, waitForLastVerdict);
  await page.close();
  return { table, lastVerdict };
}

const waitForText = (page: Page, text: string): Promise<unknown> =>
  page.waitForFunction((wanted) => document.querySelector('.requests')?.textContent?.includes(wanted), text);

/** Waits until all Pods are checked. Only then does the table mention the samples with unknown images. */
const waitForLastVerdict = (page: Page): Promise<unknown> => waitForText(page, 'we can’t check');
