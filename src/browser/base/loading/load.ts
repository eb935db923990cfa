/**
 * Loads the parts of a page that aren't there when it opens, such as an editor. If a download fails, a banner
 * names the part, until a later try has worked.
 */
import { showMissingParts } from './missing-parts.ts';

/** The time between tries. Browsers also report being online when their network leads nowhere. */
const RETRY_MS = 5_000;
/** The time until the second try. Only a part that fails twice gets the banner. */
const SECOND_TRY_MS = 500;

/** Must only download, because it may be called many times. */
type Download<Part> = () => Promise<Part>;

/** The names of the missing parts. A name appears once for each caller that's waiting. */
const missing: string[] = [];

/**
 * Resolves to the part once it has loaded, and never rejects.
 * @param what the part's name for the reader, such as "the editor"
 */
export async function load<Part>(what: string, download: Download<Part>): Promise<Part> {
  let [failures, failuresToIgnore] = [0, 1];
  // Leaving a page cancels its downloads. Safari also refuses new ones while it waits for the next page.
  const noteLeaving = (): void => void (failuresToIgnore = failures + 2);
  globalThis.addEventListener?.('beforeunload', noteLeaving);
  let isReported = false;
  const part = await retry(download, () => {
    if (++failures <= failuresToIgnore || isReported) return;
    isReported = true;
    missing.push(what);
    showMissingParts(missing);
  });
  globalThis.removeEventListener?.('beforeunload', noteLeaving);
  if (isReported) {
    missing.splice(missing.indexOf(what), 1);
    showMissingParts(missing);
  }
  return part;
}

/**
 * Loads what a click or a key needs, such as a dialog. Resolves to undefined if the download failed at first, and the
 * reader has clicked, typed or scrolled since. By then, they no longer expect the action.
 * @param isStillWanted overrules that guess, such as while the reader types into the code that awaits its editor
 */
export async function loadForAction<Part>(
  what: string,
  download: Download<Part>,
  isStillWanted?: () => boolean,
): Promise<Part | undefined> {
  const movedOn = new AbortController();
  const options = { signal: movedOn.signal, capture: true, passive: true };
  const part = await load(what, () =>
    download().catch((error: unknown) => {
      for (const type of ['pointerdown', 'keydown', 'wheel'])
        globalThis.addEventListener?.(type, () => movedOn.abort(), options);
      throw error;
    }),
  );
  const isWanted = !movedOn.signal.aborted || isStillWanted?.();
  // Removes the listeners.
  movedOn.abort();
  return isWanted ? part : undefined;
}

/** Like `load`, but without the banner. It's for a part that the reader won't miss, such as the marks on read steps. */
export const loadQuietly = <Part>(download: Download<Part>): Promise<Part> => retry(download);

/** Starts downloads that the reader hasn't needed yet. If one fails, `load` reports that once they do. */
export async function preload(...downloads: readonly (() => unknown)[]): Promise<void> {
  await Promise.allSettled(downloads.map(async (download) => download()));
}

async function retry<Part>(download: Download<Part>, onFailure?: () => void): Promise<Part> {
  for (let isFirst = true; ; isFirst = false) {
    try {
      return await download();
    } catch (error) {
      if (isFirst) console.warn(error);
    }
    onFailure?.();
    await waitForNextTry(isFirst ? SECOND_TRY_MS : RETRY_MS);
  }
}

/** Resolves when the browser is back online, or after a few seconds. */
export function waitForNextTry(delayMs = RETRY_MS): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      globalThis.removeEventListener?.('online', end);
      resolve();
    };
    const timer = setTimeout(end, delayMs);
    globalThis.addEventListener?.('online', end);
  });
}
