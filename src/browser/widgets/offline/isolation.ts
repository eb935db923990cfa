/**
 * Cross-origin isolation, which a page needs for shared memory. The headers for it come from the server, or from the book's
 * service worker, which adds them to what the page loads (worker.js).
 */

import { SERVICE_WORKER } from './offline.ts';

export type Isolation =
  | { readonly kind: 'isolated'; readonly byWorker: boolean }
  /** The page isn't isolated, but a service worker could add the headers. */
  | { readonly kind: 'possible' }
  /** `why` is a sentence. */
  | { readonly kind: 'impossible'; readonly why: string };

const WORKER = new URL(`${SERVICE_WORKER.href}?isolated`);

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
  const { installing, waiting, active } = await navigator.serviceWorker.register(WORKER);
  const worker = installing ?? waiting ?? active;
  await new Promise<void>((resolve) => {
    const look = () => worker?.state === 'activated' && resolve();
    worker?.addEventListener('statechange', look);
    look();
  });
}

export async function stopIsolating(): Promise<void> {
  await (await registered())?.unregister();
}

async function registered(): Promise<ServiceWorkerRegistration | undefined> {
  const found = await navigator.serviceWorker?.getRegistration(WORKER);
  return found?.active?.scriptURL === WORKER.href ? found : undefined;
}
