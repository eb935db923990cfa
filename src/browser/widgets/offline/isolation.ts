/**
 * Cross-origin isolation, which a page needs for shared memory. The headers for it come from the server, or from the book's
 * service worker, which adds them to what the page loads (worker.js).
 */

import { SERVICE_WORKER, stopSaving } from './offline.ts';

export type Isolation =
  | { readonly kind: 'isolated'; readonly byWorker: boolean }
  /** The page isn't isolated, but a service worker could add the headers. */
  | { readonly kind: 'possible' }
  /** `why` is a sentence. */
  | { readonly kind: 'impossible'; readonly why: string };

const WORKER = new URL(`${SERVICE_WORKER.href}?isolated`);
const INTERRUPT_MS = 250;

export async function isolation(): Promise<Isolation> {
  if (crossOriginIsolated) return { kind: 'isolated', byWorker: (await registered()) !== undefined };
  if (!isSecureContext || location.protocol === 'file:') {
    return {
      kind: 'impossible',
      why: 'Your browser only allows this on HTTPS and on localhost.',
    };
  }
  if (!('serviceWorker' in navigator)) {
    return {
      kind: 'impossible',
      why: 'Your browser doesn’t allow service workers here. It may be a private window.',
    };
  }
  return { kind: 'possible' };
}

/** Rejects if the browser refuses the service worker. The page is isolated after a reload. */
export async function isolateByWorker(): Promise<void> {
  // The browser installs one worker at a time, and the one for reading offline first saves the whole book.
  // Each open page may have asked for that one, so it can start again.
  const interrupting = setInterval(interruptSaving, INTERRUPT_MS);
  const { installing, waiting, active } = await navigator.serviceWorker
    .register(WORKER)
    .finally(() => clearInterval(interrupting));
  const worker = installing ?? waiting ?? active;
  await new Promise<void>((resolve) => {
    const look = () => worker?.state === 'activated' && resolve();
    worker?.addEventListener('statechange', look);
    look();
  });
}

async function interruptSaving(): Promise<void> {
  const found = await navigator.serviceWorker.getRegistration(WORKER);
  await stopSaving(found?.installing ?? null);
}

export async function stopIsolating(): Promise<void> {
  await (await registered())?.unregister();
}

async function registered(): Promise<ServiceWorkerRegistration | undefined> {
  const found = await navigator.serviceWorker?.getRegistration(WORKER);
  return found?.active?.scriptURL === WORKER.href ? found : undefined;
}
