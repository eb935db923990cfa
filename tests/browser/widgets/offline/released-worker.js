/**
 * The book's service worker. It keeps the book, so that it opens without a network; and where a reader of the Lab asked
 * for it (`?isolated`), it adds the headers of cross-origin isolation, for a host where they can't be set.
 *
 * Files are kept under the hash of what is in them. So a new edition loads only what has changed, and a saving that broke
 * off goes on where it was. A new edition waits until no page of the old one is open, or until the reader opens it.
 */

/** Written by the build (src/offline/integration.ts): the SHA-256 of each file, by its path from the root. */
const files = __FILES__;
/** How much of it goes over the network, compressed. */
const bytes = __BYTES__;

const root = new URL('./', self.location.href).href;
const cacheName = `one-pod ${root}`;
const isolates = new URL(self.location.href).searchParams.has('isolated');
const AT_ONCE = 4;
const TRIES = 4;

// The Lab waits for its headers, and keeps nothing new.
self.addEventListener('install', (event) => event.waitUntil(isolates ? self.skipWaiting() : save()));
self.addEventListener('activate', (event) => event.waitUntil(tidy().then(() => self.clients.claim())));
self.addEventListener('message', (event) => {
  const { data, source } = event;
  if (data === 'save') event.waitUntil(save().then(() => source.postMessage({ kind: 'saved', bytes })));
  if (data === 'open the new edition') event.waitUntil(takeOver(source));
});
self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(root)) return;
  if (request.cache === 'only-if-cached' && request.mode !== 'same-origin') return;
  event.respondWith(answer(request).then(isolates ? isolated : (response) => response));
});

async function answer(request) {
  const path = decodeURI(request.url.slice(root.length).replace(/[?#].*/, ''));
  const file = path === '' || path.endsWith('/') ? `${path}index.html` : path;
  // The links of a page are relative to its folder.
  if (!files[file] && files[`${path}/index.html`]) return Response.redirect(`${root}${path}/`);
  const kept = files[file] && (await (await caches.open(cacheName)).match(keyOf(files[file])));
  if (kept) return kept;
  try {
    return await fetch(request);
  } catch (error) {
    if (request.mode !== 'navigate') throw error;
    return Response.redirect(`${root}offline/#${path}`);
  }
}

async function save() {
  const cache = await caches.open(cacheName);
  const waiting = Object.entries(files);
  const all = waiting.length;
  let saved = 0;
  await Promise.all(
    Array.from({ length: AT_ONCE }, async () => {
      for (let next = waiting.shift(); next; next = waiting.shift()) {
        const [file, hash] = next;
        if (!(await cache.match(keyOf(hash)))) await cache.put(keyOf(hash), await loaded(file, hash));
        await tell({ kind: 'saving', saved: ++saved, all });
      }
    }),
  );
}

/** The file from the server. Throws when it can't be had, and when it is another: the sign-in page of a network, say. */
async function loaded(file, hash) {
  for (let attempt = 1; ; attempt++) {
    try {
      const response = await fetch(root + file.replace(/(^|\/)index\.html$/, '$1'), { cache: 'no-cache' });
      const bytes = await response.arrayBuffer();
      if (response.ok && (await hashOf(bytes)) === hash)
        return new Response(bytes, { headers: keptHeaders(response) });
      throw new Error(`the server has another ${file} than this edition of the book`);
    } catch (error) {
      if (attempt === TRIES) throw error;
      await new Promise((resolve) => setTimeout(resolve, 500 * 2 ** attempt));
    }
  }
}

async function hashOf(bytes) {
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
  return Array.from(digest.subarray(0, 12), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

function keptHeaders({ headers }) {
  const kept = new Headers(headers);
  for (const name of ['content-encoding', 'content-length']) kept.delete(name);
  return kept;
}

const keyOf = (hash) => `${root}kept/${hash}`;

async function tidy() {
  const cache = await caches.open(cacheName);
  const wanted = new Set(Object.values(files).map(keyOf));
  for (const { url } of await cache.keys()) if (!wanted.has(url)) await cache.delete(url);
}

/** Only the page that asks is open: nobody's page changes under their hands. */
async function takeOver(source) {
  const pages = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  if (pages.length > 1) source.postMessage({ kind: 'others open', count: pages.length - 1 });
  else await self.skipWaiting();
}

async function tell(message) {
  for (const page of await self.clients.matchAll({ type: 'window', includeUncontrolled: true }))
    page.postMessage(message);
}

function isolated(response) {
  if (response.status === 0 || response.type === 'opaqueredirect') return response; // The browser follows a redirect itself.
  const headers = new Headers(response.headers);
  headers.set('Cross-Origin-Opener-Policy', 'same-origin');
  headers.set('Cross-Origin-Embedder-Policy', 'require-corp');
  headers.set('Cross-Origin-Resource-Policy', 'same-origin');
  const { status, statusText } = response;
  return new Response(response.body, { status, statusText, headers });
}
