/**
 * Cross-origin isolation, which a page needs for shared memory. The headers for it come from the server, or from the book's
 * service worker, which adds them to what the page loads (worker.js).
 */

import { SERVICE_WORKER, stopSaving } from './offline.ts';

export type Isolation =
  | { readonly kind: 'isolated'; readonly byWorker: boolean }
  /** The page isn't isolated, but a service worker could add the headers. */
  | { readonly kind: 'possible' }
  /** The page can't be isolated. `why` is a message for the reader. */
  | { readonly kind: 'impossible'; readonly why: string };

const WORKER = new URL(`${SERVICE_WORKER.href}?isolated`);
const INTERRUPT_MS = 250;

export async function checkIsolation(): Promise<Isolation> {
  if (crossOriginIsolated)
    return { kind: 'isolated', byWorker: (await findIsolationRegistration()) !== undefined };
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

/**
 * Installs the service worker that adds the isolation headers, which take effect after a reload. Rejects if
 * the browser refuses it.
 */
export async function isolateByWorker(): Promise<void> {
  // The browser won't replace the offline worker while it's saving the book. Interrupt it repeatedly,
  // because each open tab may have queued an install.
  await interruptSaving();
  const interrupting = setInterval(interruptSaving, INTERRUPT_MS);
  const { installing, waiting, active } = await navigator.serviceWorker
    .register(WORKER)
    .finally(() => clearInterval(interrupting));
  const worker = installing ?? waiting ?? active;
  await new Promise<void>((resolve) => {
    const resolveIfActive = () => worker?.state === 'activated' && resolve();
    worker?.addEventListener('statechange', resolveIfActive);
    resolveIfActive();
  });
}

async function interruptSaving(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration(WORKER);
  if (registration) await Promise.all([registration.installing, registration.active].map(stopSaving));
}

export async function stopIsolating(): Promise<void> {
  await interruptSaving();
  await (await findIsolationRegistration())?.unregister();
}

async function findIsolationRegistration(): Promise<ServiceWorkerRegistration | undefined> {
  const registration = await navigator.serviceWorker?.getRegistration(WORKER);
  return registration?.active?.scriptURL === WORKER.href ? registration : undefined;
}
