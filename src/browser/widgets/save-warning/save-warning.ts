/** While the browser can't save an edit, offers to download the reader's work, and asks before they leave. */
import { hasUnsavedEdits, unsavedEditEvents } from '../../base/dom/unsaved-edits.ts';

const NOT_SAVED = 'Couldn’t save your changes, because the browser’s storage is full or blocked.';
const DOWNLOADED = 'Your changes are in the file. Open it under “Your work” once a browser can save again.';

const importDownload = () =>
  Promise.all([import('../../state/saved-work/page-work.ts'), import('../cell/save-work-file.ts')]);

const createButton = (textContent: string, className: string, onclick: () => void): HTMLButtonElement =>
  Object.assign(document.createElement('button'), { type: 'button', textContent, className, onclick });

const message = document.createElement('span');
const banner = Object.assign(document.createElement('div'), { className: 'page-banner', role: 'alert' });
banner.append(
  message,
  createButton('Save as a file', 'main-button', () => void saveFile()),
  createButton('Close', 'plain-button', () => banner.remove()),
);

function show(text: string): void {
  message.textContent = text;
  if (!banner.isConnected) document.body.prepend(banner);
}

async function saveFile(): Promise<void> {
  try {
    const [{ pageWork }, { saveWorkFile }] = await importDownload();
    await saveWorkFile(await pageWork());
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
  if (!hasUnsavedEdits()) {
    removeEventListener('beforeunload', askBeforeLeaving);
    return banner.remove();
  }
  addEventListener('beforeunload', askBeforeLeaving);
  show(NOT_SAVED);
  // Preload the download's code, in case the connection is gone by the time the reader presses the button.
  importDownload().catch(console.warn);
});
