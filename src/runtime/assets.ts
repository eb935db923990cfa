/** Loads the files that run inside a runtime. src/build/bundles/build-engine.ts builds them. */
import { SandboxError } from './failure.ts';

/** Returns the text of a built file, such as `engine.js`. A runtime may ask for a file again, so a loader should cache it. */
export type LoadAsset = (name: string) => Promise<string>;

/** This file has everything that a first run needs, as texts by file name. */
export const FIRST_RUN = 'first-run.json';

/**
 * The file that holds everything a sandbox may load later, text by name. Each of them is a file of its own, too. It's JSON
 * after `onePodParts=`, so that a page that was opened from a file can load it as a script.
 */
export const ON_DEMAND = 'on-demand.js';

/** A text in `FIRST_RUN`: JSON with the names of the parts that each step's program loads. */
export const PARTS_BY_PROGRAM = 'parts.json';

/** The part that tells the title page's story. */
export const STORY = 'story.js';

/** The part that rehearses a manifest's bad day. */
export const REHEARSAL = 'rehearsal.js';

/** The part that checks whether a Pod still runs after a mutating rule has changed it. */
export const STARTUP = 'startup.js';

/** Only one page needs each of these parts, so `ON_DEMAND` leaves them out. */
export const SEPARATE_PARTS: readonly string[] = [STORY, REHEARSAL, STARTUP];

/**
 * A reader's own program asks for its parts one after the other. After this many, the page also asks for the
 * file with all parts, and takes each part from whichever arrives first. The steps' programs need fewer.
 */
const SINGLE_PARTS_MAX = 32;

export const partsIn = (text: string): Record<string, string> => JSON.parse(text.slice(text.indexOf('{')));

/**
 * Reads the files from a folder of the site, e.g. `fetchAssets(new URL('../runtime/', import.meta.url))`. A file that
 * is asked for early (on hover, on focus) is not fetched twice; a failed fetch is tried again when asked again.
 */
export function fetchAssets(folder: URL): LoadAsset {
  const loads = new Map<string, Promise<unknown>>();
  const once = <T>(name: string, load: () => Promise<T>): Promise<T> => {
    const known = loads.get(name) as Promise<T> | undefined;
    if (known) return known;
    const loading = load().catch((error: unknown) => {
      loads.delete(name);
      throw error;
    });
    loads.set(name, loading);
    return loading;
  };
  const fetchText = (name: string) => fetchTextOf(withVersion(new URL(name, folder)));
  const firstRun = () =>
    once(FIRST_RUN, async () => JSON.parse(await fetchText(FIRST_RUN)) as Record<string, string>);

  let onDemand: Record<string, string> = {};
  const load: LoadAsset = (name) =>
    once(name, async () => {
      if (name !== ON_DEMAND) return (await firstRun())[name] ?? onDemand[name] ?? fetchPart(name);
      const text = await fetchText(name);
      onDemand = partsIn(text);
      return text;
    });
  const fromAllParts = async (name: string): Promise<string | undefined> => {
    await load(ON_DEMAND).catch(() => {});
    return onDemand[name];
  };
  let singleParts = 0;
  /** A book that's saved for offline only has the file with all parts. The server may be gone, or have a newer book. */
  const fetchPart = async (name: string): Promise<string> => {
    const saved = navigator.serviceWorker?.controller && (await fromAllParts(name));
    if (saved) return saved;
    const single = fetchText(name).catch(
      async (error: unknown) => (await fromAllParts(name)) ?? Promise.reject(error),
    );
    if (++singleParts <= SINGLE_PARTS_MAX) return single;
    return Promise.race([single, fromAllParts(name).then((text) => text ?? single)]);
  };
  return load;
}

/** Asks for all of a program's parts at once. Its run would only discover them one by one. */
export async function prefetchParts(load: LoadAsset, program: string): Promise<void> {
  const parts = JSON.parse(await load(PARTS_BY_PROGRAM)) as Record<string, string[]>;
  await Promise.all((parts[program] ?? []).map(load));
}

/**
 * Gets everything that a sandbox may load on demand, in one request, so that programs run without the network. A book
 * that was opened from a file doesn't need it.
 */
export async function prefetchEngine(load: LoadAsset): Promise<void> {
  if (location.protocol !== 'file:') await load(ON_DEMAND);
}

/**
 * Adds the version of the runtime that this page was built with. The page's policy only allows that version's frame, so a
 * file that the browser cached before an update wouldn't run.
 */
function withVersion(url: URL): URL {
  const version = globalThis.document?.querySelector<HTMLMetaElement>('meta[name="runtime"]')?.content;
  return version ? new URL(`?v=${version}`, url) : url;
}

async function fetchTextOf(url: URL): Promise<string> {
  const response = await fetch(url).catch(() => undefined);
  if (!response?.ok)
    throw new SandboxError({ reason: 'download', path: url.pathname, status: response?.status });
  return response.text();
}
