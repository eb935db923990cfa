/** Downloads the reader's admission.ts and scheduler.ts, with a README that runs them on a real cluster. */
import { formatRealClusterReadme } from '../../../../explain/bring/real-cluster.ts';
import { downloadAs } from '../../../base/dom/download.ts';
import { hasStoragePerPage } from '../../../base/dom/storage-per-page.ts';
import type { Draft } from '../../../state/saved-work/draft.ts';
import { pageWork } from '../../../state/saved-work/page-work.ts';
import { PACKAGE_URL, zipFiles } from '../../../widgets/cell/download-program.ts';
import { BOOK_FILES, bringableFilesIn, createChaptersDraft } from './chapters-draft.ts';

/** Returns the zip, and a message that says whose files it has. */
export function zipForRealCluster(draft: Draft): { zip: Uint8Array<ArrayBuffer>; message: string } {
  // The README runs these files with the reader's credentials, so leave out code that they haven't chosen to run.
  const { waitsForRun } = draft.origin.value;
  const files = bringableFilesIn((waitsForRun ? draft.ownText : draft.savedText) ?? '');
  const labels = (['admission.ts', 'scheduler.ts'] as const).map(
    (name) => `${files[name] === BOOK_FILES[name] ? 'the book’s' : 'your'} ${name}`,
  );
  const leftOut = ' Code from a link, a handout or a file is left out until you run it in its chapter.';
  return {
    zip: zipFiles({ 'README.md': formatRealClusterReadme(PACKAGE_URL), ...files }, 'real-cluster/'),
    message: `The download has ${labels.join(' and ')}.${waitsForRun ? leftOut : ''}`,
  };
}

/** Downloads the zip, and returns a message for the reader. */
export async function downloadForRealCluster(): Promise<string> {
  const draft = createChaptersDraft();
  await draft.load(pageWork());
  const { zip, message } = zipForRealCluster(draft);
  downloadAs(new Blob([zip], { type: 'application/zip' }), 'real-cluster.zip');
  return draft.savedText === undefined && (draft.hasStorageError || hasStoragePerPage())
    ? `${message} This page may be unable to read your saved work, so copy any edits from chapters 2 and 3.`
    : message;
}
