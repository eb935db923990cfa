/**
 * The time from a keystroke in Mutate's hook until the table shows its change. The hook changes each Pod's `spec`, so
 * the page then checks whether the Pods still run. The next keystroke comes while it does.
 */
import type { Browser, Page } from '@playwright/test';
import { type Bench, median } from './bench.ts';

const KEYS = 'abcdefghi';
const PAUSE_MS = 300;

export const bench: Bench = {
  name: 'mutate',
  async run({ books, browser }) {
    const medians: number[] = [];
    for (const { url } of await books()) medians.push(Math.round(median(await visit(await browser(), url))));
    const [own = Number.NaN, other] = medians;
    return { table: `${own} ms${other ? `, against ${other} ms: ${Math.round((100 * own) / other)}%` : ''}` };
  },
};

async function visit(browser: Browser, book: string): Promise<number[]> {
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
  const times: number[] = [];
  for (const key of KEYS) {
    await page.waitForTimeout(PAUSE_MS);
    name += key;
    const start = performance.now();
    await page.keyboard.press(key);
    await shows(page, name);
    times.push(performance.now() - start);
  }
  await page.close();
  return times;
}

const shows = (page: Page, text: string): Promise<unknown> =>
  page.waitForFunction((wanted) => document.querySelector('.requests')?.textContent?.includes(wanted), text);
