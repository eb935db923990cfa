/**
 * Loads the parts of a page that aren't there when it opens, such as an editor. If a download fails, a banner
 * names the part, until a later try has worked.
 */
import { showMissingParts } from './missing-parts.ts';

/** The time between tries. Browsers also report being online when their network leads nowhere. */
const RETRY_MS = 5_000;

/** The names of the missing parts. A name appears once for each caller that's waiting. */
const missing: string[] = [];

/**
 * Resolves to the part once it has loaded, and never rejects.
 * @param what the part's name for the reader, such as "the editor"
 * @param download must only download, because it may be called many times
 */
export async function load<Part>(what: string, download: () => Promise<Part>): Promise<Part> {
  try {
    return await download();
  } catch (error) {
    console.warn(error);
  }
  missing.push(what);
  showMissingParts(missing);
  for (;;) {
    await waitForNextTry();
    const [result] = await Promise.allSettled([download()]);
    if (result.status === 'rejected') continue;
    missing.splice(missing.indexOf(what), 1);
    showMissingParts(missing);
    return result.value;
  }
}

/** Starts downloads that the reader hasn't needed yet. If one fails, `load` reports that once they do. */
export async function preload(...downloads: readonly (() => unknown)[]): Promise<void> {
  await Promise.allSettled(downloads.map(async (download) => download()));
}

/** Resolves when the browser is back online, or after a few seconds. */
export function waitForNextTry(): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      globalThis.removeEventListener?.('online', end);
      resolve();
    };
    const timer = setTimeout(end, RETRY_MS);
    globalThis.addEventListener?.('online', end);
  });
}
