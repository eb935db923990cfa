/** Says whose each part of the small control plane is, and downloads exactly those parts. */
import { downloadAs } from '../../base/dom/download.ts';
import { readMarker } from '../../state/saved-work/marker.ts';
import { pageWork } from '../../state/saved-work/page-work.ts';
import { bookFiles, partOf } from './parts.ts';
import { zipOf } from './zip.ts';

const BY_HAND =
  'On each exercise, choose Tools and then Download, and put that file in the place of the book’s.';

export async function offerDownload(box: HTMLElement): Promise<void> {
  const work = await pageWork();
  const files = { ...bookFiles };
  const button = box.querySelector('button') as HTMLButtonElement;

  async function refresh(): Promise<void> {
    for (const row of box.querySelectorAll<HTMLElement>('[data-exercise]')) {
      const { name, text, isOwn, words } = await partOf(work, row.dataset['exercise'] ?? '');
      files[name] = text;
      const label = row.querySelector('span') as HTMLElement;
      label.textContent = words;
      label.toggleAttribute('data-own', isOwn);
    }
    const why = work.trouble
      ? 'This page can’t read your saved work'
      : mayHaveStoragePerPage() &&
        'Opened from a file, Firefox doesn’t let this page read your work on the others';
    box
      .querySelector('p')
      ?.replaceChildren(why ? `${why}, so the download has the book’s parts. ${BY_HAND}` : '');
  }

  await refresh();
  // The reader may solve an exercise in another tab, or go back to one and return.
  work.listen(() => void refresh());
  addEventListener('pageshow', () => void refresh());
  button.addEventListener('click', () =>
    downloadAs(new Blob([zipOf(files)], { type: 'application/zip' }), 'control-plane.zip'),
  );
  button.disabled = false;
}

/** A setting can turn that off, and then this page knows of the texts that others have saved. */
const mayHaveStoragePerPage = (): boolean =>
  location.protocol === 'file:' &&
  navigator.userAgent.includes('Firefox/') &&
  readMarker().texts.length === 0;
