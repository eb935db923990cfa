/** What a page downloads to run its cells: scripts, and the JSON that holds what goes into the sandbox. */
import { brotliCompressSync } from 'node:zlib';
import type { Page } from '@playwright/test';

/** By address. Pages share most of their scripts, and brotli takes seconds. */
const sizes = new Map<string, number>();

/**
 * Bytes as brotli would send them, by path, of what was asked for until `before` (on the page's clock); a script within
 * the HTML counts too. The traces that the player draws are no script.
 */
export async function scriptBytes(
  page: Page,
  before = Number.POSITIVE_INFINITY,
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
  const bytes = new Map(inline.map((text, at) => [`script ${at + 1} of the page`, brotliBytes(text)]));
  for (const address of new Set(addresses)) {
    const size = sizes.get(address) ?? brotliBytes(await (await page.request.get(address)).body());
    sizes.set(address, size);
    bytes.set(new URL(address).pathname, size);
  }
  return bytes;
}

export const sum = (bytes: ReadonlyMap<string, number>): number =>
  [...bytes.values()].reduce((total, size) => total + size, 0);

const brotliBytes = (text: string | Buffer) => brotliCompressSync(Buffer.from(text)).length;

/** Runs a cell; resolves when the run has ended. `outputAt` is on the page's clock, as its resources are. */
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
    /** The requests for the engine's files. A request's round is one more than that of any answer before it. */
    engineRequests: { file: string; round: number }[];
  }
}

/** An init script that fills in `engineRequests`. */
export function countRounds(): void {
  // The page then fetches nothing in advance.
  Object.defineProperty(navigator, 'connection', { value: { saveData: true } });
  const { fetch } = window;
  let answered = 0;
  window.engineRequests = [];
  window.fetch = async (address, options) => {
    const file = /\/runtime\/([^?]+)/.exec(String(address))?.[1];
    const round = answered + 1;
    if (file) window.engineRequests.push({ file, round });
    const response = await fetch(address, options);
    if (file) answered = Math.max(answered, round);
    return response;
  };
}
