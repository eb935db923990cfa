/**
 * Times the byte viewer, from the first click on a network message until its bytes are painted, both before
 * and after the reader runs a program. The pointer never hovers over the button first. In the worst case, the
 * button hasn't even been in view.
 */
import type { Page } from '@playwright/test';
import { type Bench, median } from './bench.ts';

const PAGES = 5;
const BUTTON = '[data-bytes="client DATA"]:enabled';

const firstClickMs = (page: Page): Promise<number> =>
  page.locator(BUTTON).evaluate(async (button: HTMLElement) => {
    const clickedAt = performance.now();
    button.click();
    while (!document.querySelector('.byte-viewer .lit')) await new Promise(requestAnimationFrame);
    await new Promise((painted) => setTimeout(painted));
    return performance.now() - clickedAt;
  });

async function runProgram(page: Page): Promise<void> {
  // This scrolls the message's button out of view, because the exercise is far below it.
  await page.locator('[data-file="client/one-call.ts"] [data-action="run"]').press('Enter');
  await page.locator('.result .output').waitFor();
  // The reader looks at the result.
  await page.waitForTimeout(2_000);
}

async function runAndScrollBack(page: Page): Promise<void> {
  await runProgram(page);
  await page.locator(BUTTON).scrollIntoViewIfNeeded();
  await page.waitForTimeout(1_000);
}

export const bench: Bench = {
  name: 'wire',
  async run({ site, browser }) {
    const { url } = await site();
    const measure = async (before?: (page: Page) => Promise<void>) => {
      const times: number[] = [];
      for (let count = 0; count < PAGES; count++) {
        const page = await (await browser()).newPage({ serviceWorkers: 'block' });
        await page.goto(new URL('1-client/tcp-and-tls/', url).href, { waitUntil: 'networkidle' });
        // Expand the collapsed sections that contain the button and the exercise.
        await page.locator('details').evaluateAll((all) => {
          for (const each of all)
            if (each.querySelector('[data-bytes], one-pod-cell')) each.setAttribute('open', '');
        });
        await before?.(page);
        times.push(await firstClickMs(page));
        await page.close();
      }
      return median(times);
    };
    return {
      bytesAppearMsLimit: 300,
      bookRunBytesAppearMs: await measure(),
      ownRunBytesAppearMs: await measure(runAndScrollBack),
      worstCaseBytesAppearMs: await measure(runProgram),
    };
  },
};
