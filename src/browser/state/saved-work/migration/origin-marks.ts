/** Works out whose code a revision without `waitsForRun` has, so that someone else's doesn't run unasked. */
import type { OldRevision, Revision } from '../revision.ts';
import { isOneFile } from '../text-keys.ts';

const BACKUP_TAB = 'before link';

/**
 * Marks each revision of one key. Without marks, a text counts as someone else's if such code has been in the
 * card since the last reset, or an undo brings it back. A `restored` text that's new to the history is a
 * handout or a dropped file, so it counts too.
 */
export function withOriginMarks(history: readonly OldRevision[]): Revision[] {
  const bookTexts = history
    .filter((each) => each.reason === 'reset' && !each.isFromOutside)
    .map(({ text }) => text);
  const wasOutside = new Map(bookTexts.map((text) => [text, false]));
  let wasLastOutside = false;
  return history.map((revision) => {
    const { cell, text, reason, isFromOutside = false, waitsForRun } = revision;
    // A text that came through a mirror was saved again without its marks, so its first revision decides.
    const seemsOutside = isOneFile(cell)
      ? history.find((each) => each.text === text)?.isFromOutside === true
      : wasLastOutside || reason === 'link' || (wasOutside.get(text) ?? reason === 'restored');
    const isOutside = isFromOutside || (waitsForRun === undefined && seemsOutside);
    if (reason !== 'reset' && !bookTexts.includes(text)) wasOutside.set(text, isOutside);
    wasLastOutside = isOutside && reason !== 'reset';
    return { ...revision, ...(isOutside && { isFromOutside: true }), waitsForRun: waitsForRun ?? isOutside };
  });
}

/**
 * Marks the revisions of "Your cluster". If its notes have the field `beforeLink`, the last revision without
 * marks is a link's code that hasn't run. The field has the reader's own code, which becomes a revision.
 */
export function withClusterMarks(history: readonly OldRevision[], notes = '{}'): Revision[] {
  const last = history.findLastIndex(({ waitsForRun }) => waitsForRun === undefined);
  const text = history.some(({ tab }) => tab === BACKUP_TAB) ? undefined : beforeLinkIn(notes);
  return withOriginMarks(history).flatMap((revision, index): Revision[] => {
    if (index !== last) return [revision];
    if (text === undefined) return [{ ...revision, waitsForRun: false }];
    const at = Math.max(revision.at - 1, 0);
    return [
      { cell: revision.cell, began: at, at, tab: BACKUP_TAB, reason: 'typed', text, waitsForRun: false },
      { ...revision, isFromOutside: true, waitsForRun: true },
    ];
  });
}

function beforeLinkIn(notes: string): string | undefined {
  try {
    const { beforeLink } = JSON.parse(notes);
    return typeof beforeLink === 'string' ? beforeLink : undefined;
  } catch {
    return undefined;
  }
}
