/** Loads the files that run inside a runtime. src/generator/bundles/build-engine.ts builds them. */
import { SandboxError } from './failure.ts';

/** Returns the text of a built file, such as `engine.js`. A runtime may ask for a file again, so a loader should cache it. */
export type LoadAsset = (name: string) => Promise<string>;

/** The name of the JSON bundle with everything that a first run needs, as texts by file name. */
export const FIRST_RUN = 'first-run.json';

/** The scripts that are packed into first-run.json, in the order that compresses best. */
export const FIRST_RUN_FILES: readonly string[] = ['parser.js', 'frame.js', 'engine.js'];

/**
 * The bundle of the engine's lazily loaded parts, as texts by file name. Each part is also served separately.
 * The format is `onePodParts=` plus JSON, so that a page on a `file:` URL can load it as a script.
 */
export const ON_DEMAND = 'on-demand.js';

/**
 * The JSON file that lists the engine's on-demand chunks ("parts") for each step's program. It's a file of its
 * own, so that the page can request those chunks while the engine is still downloading.
 */
export const PARTS_BY_PROGRAM = 'parts.json';

/** The part that computes the title page's story. */
export const STORY = 'story.js';

/** The part for the rehearsal page, which tests how a manifest copes with failures. */
export const REHEARSAL = 'rehearsal.js';

/** The part that checks whether a Pod still runs after a mutating rule has changed it. */
export const STARTUP = 'startup.js';

/** The part that lets a step's cluster run on, to see how its Pod ends up. */
export const CONTINUE = 'continue.js';

/** Only one page needs each of these parts, so `ON_DEMAND` leaves them out. */
export const SEPARATE_PARTS: readonly string[] = [STORY, REHEARSAL, STARTUP];

/**
 * How many parts are fetched one by one before `ON_DEMAND` is requested too. After that, the faster response
 * wins. The steps' programs stay below this limit.
 */
const SINGLE_PARTS_MAX = 32;

export const parseParts = (text: string): Record<string, string> => JSON.parse(text.slice(text.indexOf('{')));

/**
 * Creates a loader for the files in `folder`. Results are cached, but failures aren't, so the next call tries
 * again.
 */
export function createAssetLoader(folder: URL): LoadAsset {
  const cache = new Map<string, Promise<unknown>>();
  const cached = <T>(name: string, load: () => Promise<T>): Promise<T> => {
    const known = cache.get(name) as Promise<T> | undefined;
    if (known) return known;
    const loading = load().catch((error: unknown) => {
      cache.delete(name);
      throw error;
    });
    cache.set(name, loading);
    return loading;
  };
  const fetchText = (name: string) => fetchTextOf(new URL(name, folder));
  const firstRun = () =>
    cached(FIRST_RUN, async () => JSON.parse(await fetchText(FIRST_RUN)) as Record<string, string>);

  let onDemand: Record<string, string> = {};
  const load: LoadAsset = (name) =>
    cached(name, async () => {
      if (name === PARTS_BY_PROGRAM) return fetchText(name);
      const packed = FIRST_RUN_FILES.includes(name) ? await firstRun() : onDemand;
      if (name !== ON_DEMAND) return packed[name] ?? fetchPart(name);
      const text = await fetchText(name);
      onDemand = parseParts(text);
      return text;
    });
  const fromAllParts = async (name: string): Promise<string | undefined> => {
    await load(ON_DEMAND).catch(() => {});
    return onDemand[name];
  };
  let singleParts = 0;
  /**
   * Fetches one part. With a service worker, tries `ON_DEMAND` first: the offline cache has no single parts,
   * and the server may be gone or have another release.
   */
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

async function fetchTextOf(url: URL): Promise<string> {
  const response = await fetch(url).catch(() => undefined);
  if (response?.ok) return response.text();
  // A deploy may have removed the file. components/frame/ReleaseCheck.astro handles this event.
  if (response) globalThis.dispatchEvent?.(new Event('check-release'));
  throw new SandboxError({ reason: 'download', path: url.pathname, status: response?.status });
}
