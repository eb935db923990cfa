/** Exports, imports and deletes everything that the reader has saved: drafts, files, images and progress. */
import { browserStorage } from '../../base/dom/browser-storage.ts';
import { clearShareChoices } from '../../base/dom/share-choices.ts';
import { deleteTerminalFiles } from '../terminal/page-files.ts';
import { isAgendaKey, SHOW_ITEM } from './agendas.ts';
import { Draft } from './draft.ts';
import { marksOf } from './file-origins.ts';
import type { SavedImage } from './image-data.ts';
import { renameImages } from './image-names.ts';
import { deleteImages, importImages, loadImages } from './images.ts';
import { convertRevisions } from './migration/convert.ts';
import { deleteAttempts } from './mystery-attempts.ts';
import { FROM_OUTSIDE } from './origin.ts';
import type { PageWork } from './page-work.ts';
import { mergeHistories, type OldRevision, revisionKeyOf, savedTextOf } from './revision.ts';
import { addTerminalFile, isTerminalFile, terminalRevisions } from './terminal-files.ts';
import { isEditorKey } from './text-keys.ts';
import type { WorkContents } from './work.ts';

export interface ExportedWork extends WorkContents {
  /** The images of an instructor's agendas. */
  readonly images?: readonly SavedImage[];
}

/** The contents of a work file, whose revisions have no marks. */
export type WorkInFile = Omit<ExportedWork, 'revisions'> & { readonly revisions: readonly OldRevision[] };

export async function exportWork(work: PageWork): Promise<ExportedWork> {
  const { revisions, ...progress } = await work.contents();
  return {
    revisions: [...revisions, ...terminalRevisions(revisions, work.tab)],
    ...progress,
    images: await loadImages(),
  };
}

/**
 * Imports exported work. Its code is untrusted, so it won't run until the reader presses Run. Returns
 * messages about files that were renamed or couldn't be saved.
 */
export async function importWork(
  work: PageWork,
  { images = [], ...contents }: WorkInFile,
): Promise<string[]> {
  const notes: (string | undefined)[] = [];
  const newNames = await importImages(images).catch(({ message }: Error) => void notes.push(message));
  const { revisions: before } = await work.contents();
  const stored = new Map(before.map((revision) => [revisionKeyOf(revision), revision.text]));
  const revisions = mergeHistories([], convertRevisions(contents.revisions)).map((imported) => {
    const each =
      newNames && isAgendaKey(imported.cell)
        ? { ...imported, text: renameImages(imported.text, newNames) }
        : imported;
    // If a stored revision has the same key but another text, change the imported one's `tab` so that both
    // survive.
    const clashes = (stored.get(revisionKeyOf(each)) ?? each.text) !== each.text;
    return { ...each, ...marksOf(FROM_OUTSIDE), tab: clashes ? `${each.tab} ${each.at}` : each.tab };
  });
  const newest = new Map(revisions.map((revision) => [revision.cell, revision]));
  await work.merge({
    ...contents,
    revisions: revisions.filter((each) => !isTerminalFile(each.cell) || each !== newest.get(each.cell)),
  });
  for (const [key, revision] of newest) {
    if (!hasNoCard(key)) continue;
    // Pages without a card have no History button, so never replace a text that the reader already has there.
    const own = isEditorKey(key) ? savedTextOf(before.findLast(({ cell }) => cell === key)) : undefined;
    const text = own ?? savedTextOf(revision);
    if (text !== undefined) notes.push(await restoreText(work, key, text));
  }
  return notes.filter((note) => note !== undefined);
}

export async function deleteWork(work: PageWork): Promise<void> {
  deleteTerminalFiles(browserStorage());
  browserStorage()?.removeItem(SHOW_ITEM);
  deleteAttempts();
  clearShareChoices();
  await Promise.all([work.deleteAll(), deleteImages()]);
}

/** Whether a key's text is edited outside a card: in the terminal, the Lab page, or the mystery editor. */
export const hasNoCard = (key: string): boolean => isTerminalFile(key) || isEditorKey(key);

/**
 * Makes `text` the current text for `key`. It's untrusted unless the history shows that the reader wrote it.
 * Returns a message if the file was renamed or couldn't be saved.
 */
export async function restoreText(work: PageWork, key: string, text: string): Promise<string | undefined> {
  if (isTerminalFile(key)) return addTerminalFile(key, text);
  const draft = new Draft({ key, original: '' });
  await draft.load(work);
  if (draft.savedText !== text) draft.write(text, 'restored', FROM_OUTSIDE);
  await work.save();
  return work.saveError && `Your browser couldn’t save “${key}”.`;
}
