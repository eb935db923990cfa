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
import { importRevisions } from './import-revisions.ts';
import { convertRevisions } from './migration/convert.ts';
import { deleteAttempts } from './mystery-attempts.ts';
import { FROM_OUTSIDE } from './origin.ts';
import type { PageWork } from './page-work.ts';
import { mergeHistories, type OldRevision, savedTextOf } from './revision.ts';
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

/** What an import needs to know about one of the book's texts. */
export interface WorkPlace {
  readonly title: string;
  /** The hashes of the book's versions of its files. */
  readonly hashes?: readonly string[] | undefined;
}

/**
 * Imports exported work. Its code is untrusted, so it won't run until the reader presses Run. Returns
 * messages about files that were set aside, renamed or replaced after a reset, or that couldn't be saved.
 */
export async function importWork(
  work: PageWork,
  { images = [], ...contents }: WorkInFile,
  places: Readonly<Record<string, WorkPlace>>,
): Promise<string[]> {
  const keys = [...new Set(convertRevisions(contents.revisions).map(({ cell }) => cell))];
  const mergeDrafts = () => Promise.all(keys.map((key) => new Draft({ key, original: '' }).load(work)));
  await mergeDrafts();
  const { revisions: before } = await work.contents();
  // Without the saved work, there's no telling which files the import may replace.
  if (work.isLate.peek()) throw new Error(`Nothing was added. ${work.saveError}`);
  const notes: (string | undefined)[] = [];
  const newNames = await importImages(images).catch(({ message }: Error) => void notes.push(message));
  const imported = mergeHistories([], convertRevisions(contents.revisions)).map((each) => ({
    ...each,
    ...marksOf(FROM_OUTSIDE),
    text: newNames && isAgendaKey(each.cell) ? renameImages(each.text, newNames) : each.text,
  }));
  const revisions = keys.flatMap((key) => {
    const [ours, theirs] = [before, imported].map((all) => all.filter(({ cell }) => cell === key));
    const place = Object.hasOwn(places, key) ? places[key] : undefined;
    if (isTerminalFile(key)) {
      const text = savedTextOf(theirs?.pop());
      if (text !== undefined) notes.push(addTerminalFile(key, text));
      return theirs ?? [];
    }
    const {
      revisions: added,
      hasConflict,
      revertsReset,
    } = importRevisions(ours ?? [], theirs ?? [], place?.hashes);
    if (hasConflict && (place || hasNoCard(key))) notes.push(describeConflict(key, place?.title));
    if (revertsReset)
      notes.push(`You had reset code in “${place?.title ?? key}”, and it now has the file’s version.`);
    return added;
  });
  await work.merge({ ...contents, revisions });
  await mergeDrafts();
  await work.save();
  return notes.filter((note) => note !== undefined);
}

const describeConflict = (key: string, title = key): string =>
  `“${title}” was changed both here and in the file. It keeps this browser’s version, and ${
    hasNoCard(key) ? 'you can restore the other one below' : 'its card offers the other one'
  }.`;

export async function deleteWork(work: PageWork): Promise<void> {
  deleteTerminalFiles(browserStorage());
  browserStorage()?.removeItem(SHOW_ITEM);
  deleteAttempts();
  clearShareChoices();
  await Promise.all([work.deleteAll(), deleteImages()]);
}

/** Whether a key's text is edited outside a card: in the terminal, the Lab, or an instructor's editor. */
export const hasNoCard = (key: string): boolean =>
  isTerminalFile(key) || isEditorKey(key) || isAgendaKey(key);

/**
 * Makes `text` the current text for `key`. It's untrusted unless the history shows that the reader wrote it.
 * Returns a message if the file was renamed or couldn't be saved.
 */
export async function restoreText(work: PageWork, key: string, text: string): Promise<string | undefined> {
  if (isTerminalFile(key)) return addTerminalFile(key, text);
  const draft = new Draft({ key, original: '' });
  await draft.load(work);
  draft.replace('restore', text, FROM_OUTSIDE);
  await work.save();
  return work.saveError && `Your browser couldn’t save “${key}”.`;
}
