/** While the browser can't save an edit, offers to download the reader's work, and asks before they leave. */

import { createBanner } from '../../base/dom/banner.ts';
import { hasUnsavedEdits, refusedTexts, unsavedEditEvents } from '../../base/dom/unsaved-edits.ts';
import { load } from '../../base/loading/load.ts';

const NOT_SAVED = 'Couldn’t save your changes, because the browser’s storage is full or blocked.';
const DOWNLOADED = 'Your changes are in the file. Open it under “Your work” once a browser can save again.';

/** If only localStorage is full, an edit is unsaved until the database has it. That needs no banner. */
const BANNER_DELAY_MS = 500;
let timer: ReturnType<typeof setTimeout> | undefined;

const loadDownload = () => load('the code that saves a file', () => import('../cell/save-work-file.ts'));

const { show, hide } = createBanner(['Save as a file', () => void saveFile()]);

async function saveFile(): Promise<void> {
  try {
    await (await loadDownload()).saveWorkFile();
    show(hasUnsavedEdits() ? NOT_SAVED : DOWNLOADED);
  } catch {
    show('Couldn’t create the file. Copy your changes before you leave this page.');
  }
}

function askBeforeLeaving(event: BeforeUnloadEvent): void {
  event.preventDefault();
  show(NOT_SAVED);
}

unsavedEditEvents.addEventListener('change', () => {
  document.documentElement.toggleAttribute('data-unsaved', refusedTexts.size > 0);
  clearTimeout(timer);
  if (!hasUnsavedEdits()) {
    removeEventListener('beforeunload', askBeforeLeaving);
    return hide();
  }
  addEventListener('beforeunload', askBeforeLeaving);
  timer = setTimeout(show, BANNER_DELAY_MS, NOT_SAVED);
  // Load the download's code now, in case the connection is gone by the time the reader presses the button.
  void loadDownload();
});
