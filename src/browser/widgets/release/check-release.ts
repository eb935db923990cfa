/**
 * The entry of check-release.js, which offers a reload if the server has another release of the open page.
 * If the page's first scripts have failed, it reloads the page once the server has them again.
 * Pages of earlier releases load it too (components/frame/ReleaseCheck.astro), so its URL must not change, and it can't
 * rely on the page's scripts or style sheets.
 */
const BANNER_ID = 'book-updated';
const LATER_MS = 60_000;
const RETRY_MS = 2_000;
/** The key in sessionStorage for the time of the last automatic reload. */
const RELOADED_AT = 'one-pod.reloaded-at';
const BANNER_STYLE = `position: fixed; inset: 0.5rem 0.5rem auto; z-index: 100; display: flex; gap: 0.5rem;
  align-items: center; inline-size: fit-content; margin: 0 auto; padding: 0.5rem 0.75rem; border-radius: 0.375rem;
  border: 1px solid var(--rule-strong, GrayText); background: var(--paper-raised, Canvas);
  box-shadow: 0 2px 12px #0004; font: 0.9375rem / 1.45 var(--sans, sans-serif)`;
const BUTTON_STYLE = `flex: none; padding: 0.2rem 0.7rem; border: 1px solid var(--rule-strong, GrayText);
  border-radius: var(--button-radius, 0.25rem); background: var(--paper, Canvas); color: inherit; font: inherit;
  font-weight: 600; cursor: pointer`;

/** Lists what identifies a page's release: its runtime's hash, and the names of its scripts and style sheets. */
function listHashedNames(page: Document): string[] {
  const elements = page.querySelectorAll(
    'meta[name="runtime"], script[src*="_astro/"], link[rel="stylesheet"][href*="_astro/"]',
  );
  return [...elements].map((element) => {
    const value =
      element.getAttribute('content') ?? element.getAttribute('src') ?? element.getAttribute('href');
    return value?.split('/').at(-1) ?? '';
  });
}

/** Whether the server's version of this page needs other files. A network's sign-in page has none of ours. */
async function isOutdated(): Promise<boolean> {
  // The service worker leaves a request with this query to the server.
  const response = await fetch(new URL('?latest', location.href), { cache: 'no-store' });
  const latest = new DOMParser().parseFromString(await response.text(), 'text/html');
  if (document.readyState === 'loading')
    await new Promise((resolve) => document.addEventListener('DOMContentLoaded', resolve));
  const current = listHashedNames(document);
  return listHashedNames(latest).some((name) => !current.includes(name));
}

async function reload(): Promise<void> {
  const worker = navigator.serviceWorker?.controller;
  // Only pages that can be saved have a version.
  const version = document.querySelector<HTMLMetaElement>('meta[name="version"]')?.content;
  if (worker && version) await bypassSavedPage(worker, version);
  location.reload();
}

/** Keeps the service worker from serving the saved version of this page again. */
async function bypassSavedPage({ scriptURL }: ServiceWorker, version: string): Promise<void> {
  const root = new URL('./', scriptURL).href;
  // The reader still needs this worker's isolation headers, so only remove the page.
  if (scriptURL.endsWith('?isolated'))
    await (await caches.open(`one-pod ${root}`)).delete(`${root}kept/${version}`);
  // The worker's cache stays. The next page installs the new worker, which only downloads what has changed.
  else await (await navigator.serviceWorker.getRegistration())?.unregister();
}

function createButton(label: string, press: () => void): HTMLButtonElement {
  const button = Object.assign(document.createElement('button'), { type: 'button', textContent: label });
  button.style.cssText = BUTTON_STYLE;
  button.addEventListener('click', press);
  return button;
}

function offerReload(reason: string): void {
  if (document.getElementById(BANNER_ID)) return;
  const banner = Object.assign(document.createElement('p'), { id: BANNER_ID });
  banner.setAttribute('role', 'alert');
  banner.style.cssText = BANNER_STYLE;
  const advice = Object.assign(document.createElement('span'), {
    textContent: 'Reload the page to continue.',
  });
  const button = createButton('Reload', () => void reload());
  // The page's style sheet hides this class while an edit is unsaved.
  advice.className = button.className = 'if-saved';
  const message = document.createElement('span');
  message.append(`${reason} `, advice);
  const postpone = (): void => {
    // A part that's missing asks for a check on each of its tries, which would bring a removed banner back at once.
    banner.style.display = 'none';
    setTimeout(() => banner.remove(), LATER_MS);
  };
  banner.append(message, button, createButton('Later', postpone));
  document.body.prepend(banner);
}

/** Whether the server answers with each script that the page opens with. */
async function canLoadScripts(): Promise<boolean> {
  const links = document.querySelectorAll<HTMLLinkElement>('link[rel="modulepreload"]');
  const responses = await Promise.all([...links].map(({ href }) => fetch(href)));
  // Only a response that has been read to its end is cached.
  await Promise.all(responses.map((response) => response.arrayBuffer()));
  // A network's sign-in page also has the status 200.
  return responses.every(({ ok, headers }) => ok && headers.get('content-type')?.includes('javascript'));
}

/** Allows one automatic reload a minute, so that a script that the browser blocks can't cause a loop. */
function claimReload(): boolean {
  try {
    if (Date.now() - Number(sessionStorage.getItem(RELOADED_AT)) < LATER_MS) return false;
    sessionStorage.setItem(RELOADED_AT, `${Date.now()}`);
    return true;
  } catch {
    return false;
  }
}

/** Browsers remember a failed import, so only a reload can start the page's first scripts. */
function restart(): void {
  const root = document.documentElement;
  // Several copies of this script may be waiting.
  if (!root.hasAttribute('data-stalled')) return;
  root.removeAttribute('data-stalled');
  // The reader may be using a part of the page that did load.
  const isInUse =
    'unsaved' in root.dataset || document.activeElement?.matches('input, textarea, [contenteditable]');
  if (!isInUse && claimReload()) location.reload();
  else offerReload('Couldn’t load all of this page.');
}

async function check(): Promise<void> {
  const isStalled = (): boolean => document.documentElement.hasAttribute('data-stalled');
  try {
    if (await isOutdated()) {
      document.documentElement.removeAttribute('data-stalled');
      offerReload('The book was updated.');
    } else if (isStalled() && (await canLoadScripts())) restart();
  } catch {
    // The server can't be reached. Whatever failed to load has its own message.
  }
  if (isStalled()) setTimeout(check, RETRY_MS);
}

void check();
