/**
 * Saves the book for reading offline, with a service worker (worker.js). On a public host, saving only starts when
 * the reader asks. Without service workers, as on plain HTTP, the rest of the book still works.
 */
import { type ReadonlySignal, signal } from '@preact/signals';
import { browserStorage } from '../../base/dom/browser-storage.ts';
import { fetchJson } from '../../base/dom/fetch-json.ts';
import { reloadIfSafe } from '../../base/dom/unsaved-edits.ts';
import { requestPersistentStorage } from '../../state/saved-work/persistence.ts';
import { isPublicHost } from './public-host.ts';

export type OfflineState =
  /** The book can't be saved here. `why` is a message for the reader. */
  | { readonly kind: 'impossible'; readonly why: string }
  | { readonly kind: 'off' }
  | { readonly kind: 'saving'; readonly saved: number; readonly all: number }
  /**
   * The book is saved. `bytes` is its compressed size. `missing` lists the files that the
   * server refused or altered. Older service workers don't report it.
   */
  | { readonly kind: 'saved'; readonly bytes: number; readonly missing?: readonly string[] }
  /** A newer version is saved too, and the reader can switch to it. */
  | { readonly kind: 'new edition' }
  /** The newer version can't open while the book is open in other tabs. */
  | { readonly kind: 'others open'; readonly count: number }
  | { readonly kind: 'broken off' };

/** The service worker's URL, one level above the folder of bundled scripts. */
export const SERVICE_WORKER = new URL(/* @vite-ignore */ '../service-worker.js', import.meta.url);

const ROOT = new URL('./', SERVICE_WORKER).href;
const CACHE_NAME = `one-pod ${ROOT}`;
const OPT_OUT_KEY = 'one-pod.offline-off';
/**
 * How often the page reminds a worker to save. Firefox ends a service worker 60 s after its last event, and
 * Chromium ends one whose event has taken five minutes, even if it's still saving.
 */
const KEEP_GOING_MS = 20_000;

const currentState = signal<OfflineState | undefined>(undefined);
/** The state of the offline copy. It's undefined until `resumeSaving` has found out. */
export const offlineState: ReadonlySignal<OfflineState | undefined> = currentState;

function show(state: OfflineState): void {
  currentState.value = state;
}

const hasOptedOutOfOffline = (): boolean => localStorage.getItem(OPT_OUT_KEY) !== null;

/** Finds the worker that the reader installed to add the cross-origin isolation headers (isolation.ts). */
const findIsolationWorker = (registration?: ServiceWorkerRegistration): ServiceWorker | null | undefined =>
  [registration?.installing, registration?.waiting, registration?.active].find((worker) =>
    worker?.scriptURL.endsWith('?isolated'),
  );

/** Whether this browser has saved any of the book's files. worker.js stores them under `kept/`. */
async function hasSavedFiles(): Promise<boolean> {
  if (!(await caches.has(CACHE_NAME))) return false;
  const keys = await (await caches.open(CACHE_NAME)).keys();
  return keys.some(({ url }) => url.startsWith(`${ROOT}kept/`));
}

let hasResumed = false;

/**
 * Completes or updates the saved book, once per page. If there's none, this starts to save one, unless the host is
 * public or the reader has removed their copy.
 */
export async function resumeSaving(): Promise<void> {
  if (hasResumed) return;
  hasResumed = true;
  const why = findWhyImpossible();
  if (why) return show({ kind: 'impossible', why });
  const isWanted = !hasOptedOutOfOffline() && (!isPublicHost() || (await hasSavedFiles().catch(() => false)));
  if (isWanted) await startWorker('save');
  else currentState.value ??= { kind: 'off' };
}

/** Saves the book because the reader has asked. This also retries the files that the server refused or altered. */
export async function saveForOffline(): Promise<void> {
  localStorage.removeItem(OPT_OUT_KEY);
  void requestPersistentStorage();
  show({ kind: 'saving', saved: 0, all: 1 });
  await startWorker('try again');
}

/** Registers the service worker, sends it `request`, and keeps `offlineState` up to date. */
async function startWorker(request: 'save' | 'try again'): Promise<void> {
  // Saving the book fills the connection for a while, so a step's own program loads first.
  const program = document.querySelector<HTMLElement>('one-pod-close-up')?.dataset['program'];
  if (program) await document.store?.runtimes.warmParts(program);
  const { serviceWorker } = navigator;
  const existing = await serviceWorker.getRegistration(SERVICE_WORKER);
  // A site has only one worker, so the one that adds the isolation headers also saves the book.
  const script = findIsolationWorker(existing)?.scriptURL ?? SERVICE_WORKER.href;
  let current = existing;
  let filesSaved = 0;
  serviceWorker.addEventListener('message', ({ data }: MessageEvent<OfflineState>) => {
    if (data.kind === 'saving') filesSaved++;
    // Ignore messages after the reader has removed the book, and late progress once a new version is saved.
    if (!hasOptedOutOfOffline() && (data.kind === 'others open' || !current?.waiting)) show(data);
  });
  serviceWorker.startMessages();
  try {
    const registration = await serviceWorker.register(script, { updateViaCache: 'none' });
    current = registration;
    if (hasOptedOutOfOffline()) return await removeOffline(); // The reader has just removed it, perhaps on another page.
    const follow = (worker: ServiceWorker | null): void => {
      if (worker?.scriptURL !== script) return; // Adding the isolation headers isn't a new version of the book.
      let isInstalling = true;
      const filesSavedBefore = filesSaved;
      worker.addEventListener('statechange', () => {
        if (worker.state === 'redundant' && isInstalling && !hasOptedOutOfOffline()) {
          // A new version is saved while its worker installs. Install it again as long as that makes progress.
          if (filesSaved > filesSavedBefore) registration.update().catch(() => show({ kind: 'broken off' }));
          else show({ kind: 'broken off' });
        }
        if (worker.state === 'installed' && registration.active) show({ kind: 'new edition' });
        if (worker.state === 'activated') worker.postMessage('save');
        isInstalling = false;
      });
    };
    follow(registration.installing);
    setInterval(() => keepSaving(registration), KEEP_GOING_MS);
    registration.addEventListener('updatefound', () => follow(registration.installing));
    if (registration.waiting) show({ kind: 'new edition' });
    else registration.active?.postMessage(request);
  } catch {
    // An active worker may have saved only part of the book, so let it report its state.
    if (existing?.waiting) show({ kind: 'new edition' });
    else if (existing?.active) existing.active.postMessage('save');
    else show({ kind: 'broken off' });
  }
}

/** Keeps a worker alive while it saves, and restarts a save that the browser has ended. */
function keepSaving({ installing, waiting, active }: ServiceWorkerRegistration): void {
  if (hasOptedOutOfOffline() || (currentState.peek()?.kind ?? 'saving') !== 'saving') return;
  // The worker ignores `keep going`, which only has to be an event.
  if (installing) installing.postMessage('keep going');
  else if (!waiting) active?.postMessage('save');
}

/** Reloads the page with the new version, unless the book is open in another tab, or an edit is unsaved. */
export async function openNewEdition(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration(SERVICE_WORKER);
  navigator.serviceWorker.addEventListener('controllerchange', reloadIfSafe, { once: true });
  registration?.waiting?.postMessage('open the new edition');
}

/** Removes the saved book, and keeps it from being saved again. The reader's own work stays. */
export async function removeOffline(): Promise<void> {
  localStorage.setItem(OPT_OUT_KEY, 'yes');
  const registration = await navigator.serviceWorker.getRegistration(SERVICE_WORKER);
  if (registration) {
    const { installing, waiting, active } = registration;
    await Promise.all([installing, waiting, active].map(stopSaving));
    if (!findIsolationWorker(registration)) await registration.unregister();
  }
  await caches.delete(CACHE_NAME);
  show({ kind: 'off' });
}

const ANSWER_MS_MAX = 1_000;

/**
 * Asks a worker to stop saving, so that it can't recreate the cache. Waits for its reply with a timeout,
 * because older workers don't send one.
 */
export function stopSaving(worker: ServiceWorker | null): Promise<void> {
  return new Promise((resolve) => {
    if (!worker) return resolve();
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve();
    worker.postMessage('stop saving', [port2]);
    setTimeout(resolve, ANSWER_MS_MAX);
  });
}

export function describeOfflineState(state: OfflineState): string {
  switch (state.kind) {
    case 'impossible':
    case 'off':
      return 'Not saved for offline';
    case 'saving':
      return `Saving for offline: ${Math.floor((100 * state.saved) / state.all)}%`;
    case 'saved':
      if (state.missing?.length)
        return `Saved for offline, except ${state.missing.length} ${state.missing.length === 1 ? 'file' : 'files'}`;
      return `Saved for offline, ${formatMegabytes(state.bytes)}`;
    case 'new edition':
      return 'A new version of the book is ready';
    case 'others open':
      return `Close the book’s ${state.count === 1 ? 'other tab' : `${state.count} other tabs`} first`;
    case 'broken off':
      return 'Saving for offline was interrupted. It will continue on the next page';
  }
}

const formatMegabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(1)} MB`;

/** Returns the download's size for a button's label, such as ` (10.2 MB)`, or '' without a connection. */
export const fetchSizeNote = (): Promise<string> =>
  fetchJson<{ bytes: number }>(`${ROOT}offline-size.json`).then(
    ({ bytes }) => ` (${formatMegabytes(bytes)})`,
    () => '',
  );

function findWhyImpossible(): string | undefined {
  if (location.protocol === 'file:') return 'You opened the book from a file, so it already works offline.';
  if (!isSecureContext) return 'Browsers only save a site from HTTPS or localhost.';
  // Without storage, we couldn't remember that the reader has removed the book.
  if ('serviceWorker' in navigator && browserStorage() && !import.meta.env.DEV) return undefined;
  return 'Your browser doesn’t allow service workers here. It may be a private window.';
}
