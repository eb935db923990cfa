/**
 * A write-ahead log for revisions of the reader's code. Closing a page aborts its IndexedDB transactions,
 * which would lose the last keystrokes. So each revision first goes to `localStorage`, and the next page
 * copies any leftovers to the database.
 */

import { storedItem } from '../../base/dom/browser-storage.ts';
import { type OldRevision, type Revision, revisionKeyOf } from './revision.ts';

const PREFIX = 'one-pod.unsaved.';

/** Returns false if localStorage is full or blocked. The write to the database may still succeed. */
export const addToJournal = (revision: Revision): boolean =>
  storedItem('localStorage', PREFIX + revisionKeyOf(revision)).write(JSON.stringify(revision));

/** Removes the entries for revisions that are now in the database, unless an entry is newer. */
export function removeFromJournal(revisions: readonly OldRevision[]): void {
  const saved = new Map(revisions.map((revision) => [revisionKeyOf(revision), revision.at]));
  for (const entry of readJournal())
    if (entry.at <= (saved.get(revisionKeyOf(entry)) ?? -1))
      localStorage.removeItem(PREFIX + revisionKeyOf(entry));
}

export function readJournal(): OldRevision[] {
  try {
    return Object.keys(localStorage)
      .filter((key) => key.startsWith(PREFIX))
      .flatMap((key) => JSON.parse(localStorage.getItem(key) ?? '[]'));
  } catch {
    return []; // localStorage is blocked.
  }
}
