/**
 * Fetches scripts into the HTTP cache before they're imported. Firefox, Safari and older versions of Chrome remember
 * a failed import until the page is reloaded, but a failed `fetch` can be tried again.
 */

/** The downloads in progress, by URL. Imports that start together often share a dependency. */
const downloads = new Map<string, Promise<void>>();
/** The modules that `importUnhashed` has loaded, by URL. */
const modules = new Map<string, unknown>();

/** Whether the host's Content Security Policy has refused a `fetch`. It may still allow the import. */
let isForbidden = false;
globalThis.addEventListener?.('securitypolicyviolation', ({ effectiveDirective, blockedURI }) => {
  isForbidden ||= effectiveDirective === 'connect-src' && blockedURI.startsWith(location.origin);
});

/** Fetches the files that the page doesn't have yet. The build calls this before each `import()` of a chunk. */
export async function fetchChunks(urls: readonly string[]): Promise<void> {
  // The page has a link for each script that it opens with, and Vite adds one for each file that it imports.
  const linked = new Set([...document.getElementsByTagName('link')].map(({ href }) => href));
  await Promise.all(urls.filter((url) => !linked.has(url)).map((url) => fetchOnce(url, 'default')));
}

/** Imports a separately bundled script whose URL is the same in every release, such as Monaco's entry. */
export async function importUnhashed<Module>(url: string): Promise<Module> {
  if (!modules.has(url)) {
    // Revalidate, because an earlier release's script could refer to deleted files.
    await fetchOnce(url, 'no-cache');
    modules.set(url, await import(/* @vite-ignore */ url));
  }
  return modules.get(url) as Module;
}

function fetchOnce(url: string, cache: RequestCache): Promise<void> {
  const download = downloads.get(url) ?? fetchCode(url, cache).finally(() => downloads.delete(url));
  downloads.set(url, download);
  return download;
}

async function fetchCode(url: string, cache: RequestCache): Promise<void> {
  if (location.protocol === 'file:' || isForbidden) return;
  const response = await fetch(url, { cache });
  // Only a response that has been read to its end is cached.
  await response.arrayBuffer();
  // A network's sign-in page also has the status 200.
  if (response.ok && /javascript|css/.test(response.headers.get('content-type') ?? '')) return;
  // A deploy may have removed the file. components/frame/ReleaseCheck.astro handles this event.
  dispatchEvent(new Event('check-release'));
  throw new Error(`The server didn’t send ${url}. It answered ${response.status}.`);
}
