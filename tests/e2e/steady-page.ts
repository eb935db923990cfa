/** Scrolls through a page, and checks for overflow, clipped text, layout shifts and external requests. */
import type { Page, ViewportSize } from '@playwright/test';
import {
  desktop,
  expect,
  findClippedTexts,
  layoutShift,
  overflow,
  phone,
  readThrough,
  smallest,
  test,
} from './fixtures.ts';

/** A desktop at 200 % zoom. */
const zoomedIn = { width: desktop.width / 2, height: desktop.height / 2 };
const tablet = { width: 820, height: 1180 };

/** Returns an array that collects the URLs of the page's requests to other hosts from now on. */
export function requestsToOtherHosts(page: Page): string[] {
  const { baseURL = '' } = test.info().project.use;
  const foreign: string[] = [];
  page.on('request', (request) => {
    if (!/^(data|blob):/.test(request.url()) && !request.url().startsWith(baseURL))
      foreign.push(request.url());
  });
  return foreign;
}

async function expectSteady(page: Page, path: string, viewport: ViewportSize): Promise<void> {
  const foreign = requestsToOtherHosts(page);
  await page.setViewportSize(viewport);
  await page.goto(path);
  await readThrough(page);
  expect(await layoutShift(page)).toBeLessThan(0.01);
  // This jump doesn't count as a shift, because a chapter's opening has another run, with a wider log.
  await page.evaluate(() => scrollTo({ top: 0, behavior: 'instant' }));
  await page.evaluate(() => new Promise(requestAnimationFrame));
  expect(await overflow(page)).toBeLessThanOrEqual(0);
  expect(await findClippedTexts(page.getByRole('main'))).toEqual([]);
  expect(foreign).toEqual([]);
}

export async function expectSteadyOnPhone(page: Page, path: string): Promise<void> {
  await expectSteady(page, path, phone);
  await page.setViewportSize(smallest);
  expect(await overflow(page), 'at 320 px').toBeLessThanOrEqual(0);
}

export async function expectSteadyOnDesktop(page: Page, path: string): Promise<void> {
  await expectSteady(page, path, desktop);
  for (const size of [zoomedIn, tablet]) {
    await page.setViewportSize(size);
    expect(await overflow(page), `at ${size.width} px`).toBeLessThanOrEqual(0);
    expect(await findClippedTexts(page.getByRole('main')), `at ${size.width} px`).toEqual([]);
  }
}
