/**
 * The book's service worker. It saves the book, so that it opens without a network. If a reader asks for it (`?isolated`),
 * it also adds the headers for cross-origin isolation, for hosts that can't send them.
 *
 * Files are saved under their hashes (docs/decisions/061). A reader's saved book and open pages may be from an older
 * version, so the names in the cache and the messages have to stay as they are.
 */

/** Each file's path and hash, from the build (src/generator/integrations/offline.ts). A page contains its own hash, in a `<meta>`. */
const files = __FILES__;
/** The page that stands in for pages that aren't saved, with its scripts and style sheets. */
const fallbackFiles = __FALLBACK_FILES__;
/** The total compressed size of the files. */
const bytes = __BYTES__;

const root = new URL('./', self.location.href).href;
const cacheName = `one-pod ${root}`;
const isolates = new URL(self.location.href).searchParams.has('isolated');
/**
 * Whether a class server serves the book. That server prepends a line that sets this
 * (src/workshop/server/class-edition.ts).
 */
const hasClass = self.hasClass === true;
const isLocal = /^(?:(?:.*\.)?localhost|127(?:\.\d+){3}|\[::1\])$/.test(new URL(root).hostname);
const LOCAL_CHECK_MS = 500;
const ASK_AGAIN_MS = 5_000;
const PARALLEL_DOWNLOADS = 4;
const TRIES = 4;
/**
 * The delays before retrying a file that the server refused or altered. The first is short, in case the
 * server was mid-update. After the last, the file is only requested again when its hash changes.
 */
const PAUSES = [15 * 60_000, 24 * 3_600_000];

self.addEventListener('install', (event) => {
  if (hasClass && self.registration.active) event.waitUntil(replaceAtOnce());
  else if (isolates) event.waitUntil(installWithIsolation());
  // An update has to be complete before it replaces a saved book.
  else if (self.registration.active) event.waitUntil(save());
  // A worker answers no requests until it's installed, so the first one only waits for the fallback page.
  // The open page then sends `save` for the rest.
  else event.waitUntil(save(fallbackFiles));
});
self.addEventListener('activate', (event) => event.waitUntil(activate()));
self.addEventListener('message', (event) => {
  const { data, source, ports } = event;
  if (data === 'save') event.waitUntil(saveFor(source));
  if (data === 'try again') event.waitUntil(forgetRefusals().then(() => saveFor(source)));
  if (data === 'stop saving') event.waitUntil(stopSaving().then(() => ports[0].postMessage('stopped')));
  if (data === 'open the new edition') event.waitUntil(takeOver(source));
});
self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(root)) return;
  if (request.cache === 'only-if-cached' && request.mode !== 'same-origin') return;
  // check-release.ts asks for the server's version of a page.
  if (request.url.endsWith('?latest')) return;
  const opensPage = request.mode === 'navigate';
  const checking = opensPage ? leaveIfReplaced().catch(() => {}) : Promise.resolve();
  // On localhost, another project often reuses the port, so wait briefly for the check that this is still the
  // book's server.
  const checked = opensPage && isLocal ? Promise.race([checking, pause(LOCAL_CHECK_MS)]) : Promise.resolve();
  event.respondWith(checked.then(() => (hasLeft ? fetch(request) : answer(request).then(withIsolation))));
  if (opensPage)
    event.waitUntil(checking.then(() => hasLeft || isolates || lookUpPolicies()).catch(() => {}));
});

const withIsolation = (response) => (isolates ? addIsolationHeaders(response) : response);
const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Decodes a URL path. A malformed one, such as with a stray `%`, is returned unchanged and falls through to
 * the server.
 */
function decodePath(path) {
  try {
    return decodeURI(path);
  } catch {
    return path;
  }
}

const pathOf = (url) => decodePath(url.slice(root.length).replace(/[?#].*/, ''));
const fileOf = (path) => (path === '' || path.endsWith('/') ? `${path}index.html` : path);
const findSaved = (file) => files[file] && caches.match(keyOf(files[file]), { cacheName });
const hasHashInPath = (file) => /^(?:_astro|runtime)\//.test(file);

async function answer(request) {
  const path = pathOf(request.url);
  const file = fileOf(path);
  // Add the trailing slash, because a page's links are relative to its folder.
  if (!files[file] && files[`${path}/index.html`])
    return Response.redirect(`${root}${path}/${new URL(request.url).search}`);
  const saved = await findSaved(file);
  if (saved && !(await mayNeedOtherRelease(request, file))) return withPolicies(saved, file);
  try {
    const response = await fetch(request);
    return saved && !response.ok ? withPolicies(saved, file) : response;
  } catch (error) {
    if (saved) return withPolicies(saved, file);
    if (request.mode !== 'navigate') throw error;
    return Response.redirect(`${root}offline/#${path}`);
  }
}

/**
 * Whether a page that isn't saved asks for a file such as `glossary.json`, whose path is the same in every release.
 * That page came from the server, so it may be newer than the saved file.
 */
async function mayNeedOtherRelease({ mode, referrer }, file) {
  if (mode === 'navigate' || hasHashInPath(file) || !referrer.startsWith(root)) return false;
  return !(await findSaved(fileOf(pathOf(referrer))));
}

// Saving

let saving;
let stop = new AbortController();

/**
 * Caches files in order, and returns the paths of those that the server refused or altered. Rejects if saving was
 * interrupted.
 */
function save(paths = Object.keys(files)) {
  saving ??= saveFiles(paths, stop.signal).finally(() => {
    saving = undefined;
  });
  return saving;
}

async function saveFor(page) {
  try {
    page.postMessage({ kind: 'saved', bytes, missing: await save() });
  } catch {
    page.postMessage({ kind: 'broken off' });
  }
}

async function stopSaving() {
  stop.abort();
  await saving?.catch(() => {});
  stop = new AbortController();
}

async function saveFiles(paths, signal) {
  const cache = await caches.open(cacheName);
  const cachedKeys = new Set((await cache.keys()).map(({ url }) => url));
  const waiting = paths.filter((file) => !cachedKeys.has(keyOf(files[file])));
  const all = Object.keys(files).length;
  let saved = paths.length - waiting.length;
  const missing = [];
  const saveNext = async () => {
    for (let file = waiting.shift(); file; file = waiting.shift()) {
      const hash = files[file];
      if (await saveFile(cache, file, hash, signal)) await broadcast({ kind: 'saving', saved: ++saved, all });
      else missing.push(file);
    }
  };
  try {
    await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, saveNext));
  } finally {
    waiting.length = 0; // If one fails, the others stop too.
  }
  return missing.sort();
}

/** Returns whether the file could be saved. */
async function saveFile(cache, file, hash, signal) {
  const refusal = await cache.match(refusalOf(hash));
  const { times, at } = refusal ? await refusal.json() : { times: 0, at: 0 };
  if (times && Date.now() < at + (PAUSES[times - 1] ?? Number.POSITIVE_INFINITY)) return false;
  let answer;
  try {
    answer = await fetchWithRetries(file, signal);
  } catch (error) {
    if (times && !signal.aborted) return false;
    throw error;
  }
  const { response, content } = answer;
  if (response.ok && (await isOurs(file, hash, response, content))) {
    await cache.put(keyOf(hash), new Response(content, { headers: cacheableHeaders(response) }));
    return true;
  }
  await cache.put(refusalOf(hash), new Response(JSON.stringify({ times: times + 1, at: Date.now() })));
  if (isBusy(response)) throw new Error(`the server answers ${response.status}`);
  return false;
}

const isBusy = ({ status }) => status === 429 || status >= 500;

async function fetchWithRetries(file, signal) {
  for (let attempt = 1; ; attempt++) {
    try {
      const address = root + file.replace(/(^|\/)index\.html$/, '$1');
      const response = await fetch(address, { cache: 'no-cache', signal });
      const content = await response.arrayBuffer();
      if (attempt === TRIES || !isBusy(response)) return { response, content };
    } catch (error) {
      if (attempt === TRIES || signal.aborted) throw error;
    }
    await new Promise((resolve) => {
      setTimeout(resolve, 500 * 2 ** attempt);
      signal.addEventListener('abort', resolve);
    });
  }
}

/**
 * Whether this is the file of this version of the book, and not a network's sign-in page, for example. Many hosts add a
 * script to pages, or shrink what they send. So a page counts if it still contains its hash, and a script or style sheet if
 * there's a hash in its address.
 */
async function isOurs(file, hash, { headers }, content) {
  if (file.endsWith('.html')) return new TextDecoder().decode(content).includes(hash);
  if (hasHashInPath(file) && /javascript|css/.test(headers.get('content-type'))) return true;
  return (await hashOf(content)) === hash;
}

async function hashOf(content) {
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', content));
  return Array.from(digest.subarray(0, 12), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

function cacheableHeaders({ headers }) {
  const copy = new Headers(headers);
  for (const name of ['content-encoding', 'content-length', 'vary']) copy.delete(name);
  return copy;
}

async function broadcast(message) {
  for (const page of await openPages()) page.postMessage(message);
}

/**
 * The first path segment of every page in the book, including pages that aren't saved. The title page's is
 * `''`.
 */
const folders = new Set(['', 'source', 'embed', ...Object.keys(files).map((file) => file.split('/')[0])]);

/**
 * Returns the book's open tabs, leaving out other pages on the same origin, such as a blog or another copy of
 * the book.
 */
async function openPages() {
  const pages = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  return pages.filter(
    ({ url }) => url.startsWith(root) && folders.has(url.slice(root.length).split(/[/?#]/)[0]),
  );
}

// Cache keys and cleanup

const keyOf = (hash) => `${root}kept/${hash}`;
const refusalOf = (hash) => `${root}refused/${hash}`;
const policiesOf = (kind) => `${root}policies/${kind}`;

async function deleteStaleEntries() {
  const cache = await caches.open(cacheName);
  const wanted = new Set([
    ...Object.values(files).flatMap((hash) => [keyOf(hash), refusalOf(hash)]),
    ...Object.keys(examples).map(policiesOf),
  ]);
  for (const { url } of await cache.keys()) if (!wanted.has(url)) await cache.delete(url);
}

async function forgetRefusals() {
  const cache = await caches.open(cacheName);
  for (const { url } of await cache.keys()) if (url.startsWith(refusalOf(''))) await cache.delete(url);
}

// Headers

/**
 * One page and one other file, whose policy headers are fetched on each navigation and applied to all cached
 * files of that kind.
 */
const examples = { page: root, file: self.location.href };

/**
 * Whether a header is a policy, such as Cross-Origin-Opener-Policy. A host can change these without changing
 * the book.
 */
const isPolicy = ([name]) => name.endsWith('-policy');

async function lookUpPolicies() {
  const cache = await caches.open(cacheName);
  await Promise.all(
    Object.entries(examples).map(async ([kind, address]) => {
      const response = await fetch(address, { method: 'HEAD', cache: 'no-store', redirect: 'error' });
      const headers = [...response.headers].filter(isPolicy);
      if (response.ok) await cache.put(policiesOf(kind), new Response(null, { headers }));
    }),
  );
}

/** Replaces a cached response's policy headers with those that the server sent most recently. */
async function withPolicies(response, file) {
  const kind = file.endsWith('.html') ? 'page' : 'file';
  const today = await caches.match(policiesOf(kind), { cacheName });
  if (!today) return response;
  const others = [...response.headers].filter((header) => !isPolicy(header));
  return new Response(response.body, { headers: [...others, ...today.headers] });
}

function addIsolationHeaders(response) {
  if (response.status === 0 || response.type === 'opaqueredirect') return response; // The browser follows a redirect itself.
  const headers = new Headers(response.headers);
  headers.set('Cross-Origin-Opener-Policy', 'same-origin');
  headers.set('Cross-Origin-Embedder-Policy', 'require-corp');
  headers.set('Cross-Origin-Resource-Policy', 'same-origin');
  const { status, statusText } = response;
  return new Response(response.body, { status, statusText, headers });
}

// New versions

/** The open pages to reload once a class's worker has replaced an older one. */
let outdated = [];

/**
 * Takes over immediately, without saving first, because pages in a class must match the class server's
 * version.
 */
async function replaceAtOnce() {
  // Delete the old worker's files, so that it falls back to the server. A reload then gets the new version
  // even before this worker is active.
  await deleteStaleEntries();
  outdated = await openPages();
  await skipWaitingWithRetry();
}

/**
 * Installs the worker that adds the isolation headers. It takes over at once, because a page may be waiting for
 * them, unless it's an update of a saved book.
 */
async function installWithIsolation() {
  const isUpdate = self.registration.active?.scriptURL === self.location.href;
  const keys = await (await caches.open(cacheName)).keys();
  if (isUpdate && keys.some(({ url }) => url.startsWith(keyOf('')))) await save();
  else await skipWaitingWithRetry();
}

async function skipWaitingWithRetry() {
  // If the older worker is busy at this moment, Chrome leaves it active for minutes, unless it's asked again.
  setTimeout(() => self.skipWaiting(), ASK_AGAIN_MS);
  await self.skipWaiting();
}

async function activate() {
  await deleteStaleEntries();
  await self.clients.claim();
  if (outdated.length === 0) return;
  // A page holds this lock while it has an unsaved edit (widgets/save-warning).
  const { held } = await navigator.locks.query();
  const isUnsaved = ({ id }) =>
    held.some(({ name, clientId }) => name === 'one-pod.unsaved' && clientId === id);
  // Don't await the reloads. A page only loads once this worker is active, so that would deadlock.
  for (const page of outdated) if (!isUnsaved(page)) reload(page).catch(() => {});
}

/**
 * Reloads a page of any version of the book. Navigating to the same URL with a `#` would only scroll, so that
 * case changes the query.
 */
async function reload(page) {
  const address = new URL(page.url);
  if (address.hash) address.searchParams.set('reloaded', Date.now());
  await page.navigate(address.href);
}

/** Switches to this version, unless the book is open in another tab: a page never changes while someone reads it. */
async function takeOver(source) {
  const others = (await openPages()).filter(({ id }) => id !== source.id);
  if (others.length > 0) source.postMessage({ kind: 'others open', count: others.length });
  else await self.skipWaiting();
}

// Detecting that another site has replaced the book at this address

let hasLeft = false;

/** Removes this worker and the saved book if the server has another site now. The reader's own work stays. */
async function leaveIfReplaced() {
  if (hasLeft || !(await isReplaced())) return;
  hasLeft = true;
  await stopSaving();
  await self.registration.unregister();
  await caches.delete(cacheName);
}

/** Whether the server now hosts a different site. Rejects when offline. */
async function isReplaced() {
  const ask = (address, method) => fetch(address, { method, cache: 'no-store' });
  const { ok, status, headers } = await ask(self.location.href, 'HEAD');
  // Many development servers answer every address with their own page.
  const isWorkerGone = ok ? /html/.test(headers.get('content-type')) : status === 404 || status === 410;
  if (!isWorkerGone || isLocal) return isWorkerGone;
  // Require another working site, so that readers keep their copy if the host is only broken or has removed
  // the book.
  const home = await ask(root, 'GET');
  return (
    home.ok && !home.redirected && !/<meta name="?version"? content="?[\da-f]{24}\b/.test(await home.text())
  );
}
