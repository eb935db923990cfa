/** Measures what a page downloads to run its cells: scripts, and the JSON files with the sandbox's code. */
import { basename } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import type { Page } from '@playwright/test';

/** Compressed sizes by text. Pages share most of their scripts, and Brotli takes seconds. */
const sizeCache = new Map<string, number>();

/**
 * Returns the Brotli size of each script, by path, that was requested before the time `before` (the page's
 * `performance.now()`). Includes inline scripts, but not trace files, or the file whose name is `leftOut`.
 */
export async function scriptBytes(
  page: Page,
  before = Number.POSITIVE_INFINITY,
  leftOut?: string,
): Promise<Map<string, number>> {
  const addresses = await page.evaluate(
    (end) =>
      performance
        .getEntriesByType('resource')
        .filter(({ name, startTime }) => /^http.*\.js$|\/runtime\//.test(name) && startTime < end)
        .map(({ name }) => name),
    Math.min(before, Number.MAX_SAFE_INTEGER),
  );
  const inline = await page
    .locator('script:not([src])')
    .evaluateAll((all) => all.map((script) => script.textContent ?? ''));
  const bytes = inlineScriptBytes(inline);
  for (const address of new Set(addresses))
    if (basename(address) !== leftOut)
      bytes.set(new URL(address).pathname, brotliBytes(await (await page.request.get(address)).text()));
  return bytes;
}

export const sum = (bytes: ReadonlyMap<string, number>): number =>
  [...bytes.values()].reduce((total, size) => total + size, 0);

export const inlineScriptBytes = (texts: readonly string[]): Map<string, number> =>
  new Map(texts.map((text, at) => [`script ${at + 1} of the page`, brotliBytes(text)]));

export function brotliBytes(text: string): number {
  const size = sizeCache.get(text) ?? brotliCompressSync(text).length;
  sizeCache.set(text, size);
  return size;
}

/** Runs a cell and waits for its output. `outputAt` is the page's `performance.now()` at that moment. */
export async function runCell(page: Page, file: string): Promise<{ milliseconds: number; outputAt: number }> {
  const cell = page.locator(`one-pod-cell[data-file="${file}"]`);
  await cell.locator('[data-action="run"]:enabled').waitFor();
  return cell.evaluate(async (element) => {
    const run = element.querySelector('[data-action="run"]') as HTMLButtonElement;
    const started = performance.now();
    const outputAt = await new Promise<number>((resolve) => {
      const observer = new MutationObserver(() => {
        if (!element.querySelector('.result:not(.old) .output')) return;
        observer.disconnect();
        resolve(performance.now());
      });
      observer.observe(element, { childList: true, subtree: true, attributeFilter: ['class'] });
      run.click();
    });
    return { milliseconds: outputAt - started, outputAt };
  });
}

declare global {
  interface Window {
    /**
     * The requests for the engine's files. `round` counts sequential round trips: a request sent after a
     * response from round 1 is in round 2.
     */
    engineRequests: { file: string; round: number }[];
  }
}

/** An init script that fills in `engineRequests`. */
export function countRounds(): void {
  // Turn on the data saver, which disables prefetching.
  Object.defineProperty(navigator, 'connection', { value: { saveData: true } });
  const { fetch } = window;
  let answered = 0;
  window.engineRequests = [];
  window.fetch = async (address, options) => {
    const file = /\/runtime\/\w+\/(.+)/.exec(String(address))?.[1];
    const round = answered + 1;
    if (file) window.engineRequests.push({ file, round });
    const response = await fetch(address, options);
    if (file) answered = Math.max(answered, round);
    return response;
  };
}
