/** While the browser can't save an edit, offers to download the reader's work, and asks before they leave. */

import { createBanner } from '../../base/dom/banner.ts';
import { hasUnsavedEdits, isReloadSafe, unsavedEditEvents } from '../../base/dom/unsaved-edits.ts';
import { load, loadQuietly } from '../../base/loading/load.ts';

const NOT_SAVED = 'Couldn’t save your changes, because the browser’s storage is full or blocked.';
const DOWNLOADED = 'Your changes are in the file. Open it under “Your work” once a browser can save again.';

/** If only localStorage is full, an edit is unsaved until the database has it. That needs no banner. */
const BANNER_DELAY_MS = 500;
let timer: ReturnType<typeof setTimeout> | undefined;

const importDownload = () => import('../cell/save-work-file.ts');

const { show, hide } = createBanner(['Save as a file', () => void saveFile()]);

async function saveFile(): Promise<void> {
  try {
    await (await load('the code that saves a file', importDownload)).saveWorkFile();
    show(hasUnsavedEdits() ? NOT_SAVED : DOWNLOADED);
  } catch {
    show('Couldn’t create the file. Copy your changes before you leave this page.');
  }
}

function askBeforeLeaving(event: BeforeUnloadEvent): void {
  event.preventDefault();
  show(NOT_SAVED);
}

let releaseLock: (() => void) | undefined;

/** Holds a Web Lock while an edit is unsaved, which keeps the service worker (offline/worker.js) from reloading the page. */
function updateLock(): void {
  releaseLock?.();
  if (isReloadSafe()) return;
  const released = new Promise<void>((resolve) => (releaseLock = resolve));
  // Locks are missing on plain HTTP, and refused if storage is blocked. Neither case has a service worker.
  navigator.locks?.request('one-pod.unsaved', { mode: 'shared' }, () => released).catch(() => {});
}

unsavedEditEvents.addEventListener('change', () => {
  document.documentElement.toggleAttribute('data-unsaved', !isReloadSafe());
  updateLock();
  clearTimeout(timer);
  if (!hasUnsavedEdits()) {
    removeEventListener('beforeunload', askBeforeLeaving);
    return hide();
  }
  addEventListener('beforeunload', askBeforeLeaving);
  timer = setTimeout(show, BANNER_DELAY_MS, NOT_SAVED);
  // Load the download's code now, in case the connection is gone by the time the reader presses the button.
  void loadQuietly(importDownload);
});
