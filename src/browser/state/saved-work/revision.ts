/**
 * A revision is one saved version of a cell's text. Continuous typing in one tab updates the same revision.
 * Any other change starts a new one, so that the replaced text stays in the history.
 */

/** Why the text changed. Every reason but `typed` is a replacement (see replacement.ts). */
export type RevisionReason = 'typed' | 'reset' | 'solution' | 'undone' | 'restored' | 'link';

/** The saved fields that say whether a text is trusted (see origin.ts). */
export interface OriginMarks {
  /** Set if the text came from a link, a handout or a file, or is an edit of such a text. */
  readonly isFromOutside?: true;
  /** Whether the code won't run until the reader presses Run. */
  readonly waitsForRun: boolean;
}

export interface Revision extends OriginMarks {
  /** The cell's file, below content/cells. */
  readonly cell: string;
  /** When the revision was created (`began`) and last changed (`at`), in milliseconds since 1970. */
  readonly began: number;
  readonly at: number;
  /** The ID of the browser tab that wrote the revision. Only that tab may update it. */
  readonly tab: string;
  readonly reason: RevisionReason;
  /** The name of the replacement that made this revision, such as `repairs`. */
  readonly replacement?: string;
  readonly text: string;
  /** The last edit of each file that the reader has changed. A revision without this replaces all files. */
  readonly edits?: FileEdits;
  /** What the chapters' older revisions have instead of `edits`: only the time of each edit. */
  readonly editedAt?: Readonly<Record<string, number>>;
}

/** One browser tab's change to one of a card's files. */
export interface FileEdit {
  readonly at: number;
  readonly tab: string;
  /** What the file held before this tab changed it: the time of another edit, or else a hash of its content. */
  readonly replaces: number | string;
}

export type FileEdits = Readonly<Record<string, FileEdit>>;

/** A revision from a work file, the journal or a database below version 5, which may lack its marks. */
export type OldRevision = Omit<Revision, 'waitsForRun'> & Partial<OriginMarks>;

/** Typing starts a new revision once the current one reaches this age, or has been idle for `IDLE_MS`. */
const AGE_MAX_MS = 60_000;
const IDLE_MS = 30_000;

/** An edit that removes more characters than this isn't a keystroke. */
const KEY_REMOVES_MAX = 12;

/** Orders revisions by time. Ties are broken by tab ID, so that all tabs agree on the order. */
export function compareRevisions(a: OldRevision, b: OldRevision): number {
  return a.at - b.at || a.began - b.began || (a.tab < b.tab ? -1 : a.tab > b.tab ? 1 : 0);
}

/** Returns a revision's unique key. */
export const revisionKeyOf = ({ cell, began, tab }: OldRevision): string => `${cell}\n${began}\n${tab}`;

/** Returns a revision's text, or undefined if there's no revision or it's a reset to the book's text. */
export const savedTextOf = (revision: Pick<Revision, 'reason' | 'text'> | undefined): string | undefined =>
  revision?.reason === 'reset' ? undefined : revision?.text;

/**
 * Applies a change. Returns `newest` with the new text if the reader is still typing, or else a new revision.
 */
export function revise(
  newest: Revision | undefined,
  change: Pick<Revision, 'cell' | 'tab' | 'reason' | 'replacement' | 'text'> & OriginMarks,
  now: number,
  isNewestEnded = false,
): Revision {
  const updatesNewest =
    newest !== undefined &&
    !isNewestEnded &&
    newest.tab === change.tab &&
    newest.isFromOutside === change.isFromOutside &&
    newest.waitsForRun === change.waitsForRun &&
    newest.reason === 'typed' &&
    change.reason === 'typed' &&
    now - newest.began < AGE_MAX_MS &&
    now - newest.at < IDLE_MS;
  // Keep timestamps increasing, even if the clock was set back or two changes share a millisecond.
  const at = newest === undefined ? now : Math.max(now, newest.at + 1);
  if (updatesNewest) return { ...newest, at, text: change.text };
  return { ...change, began: at, at };
}

/** Whether an edit removes more of a file than a keystroke does, as when the reader types over a selection. */
export function isLargeDeletion(before = '', after = ''): boolean {
  const shorter = Math.min(before.length, after.length);
  let head = 0;
  while (head < shorter && before[head] === after[head]) head++;
  let tail = 0;
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  return before.length - head - tail > KEY_REMOVES_MAX;
}

/** Merges two histories, oldest first. If a revision is in both, its later state wins. */
export function mergeHistories<T extends OldRevision = Revision>(a: readonly T[], b: readonly T[]): T[] {
  const merged = new Map<string, T>();
  for (const revision of [...a, ...b]) {
    const known = merged.get(revisionKeyOf(revision));
    if (!known || compareRevisions(known, revision) < 0) merged.set(revisionKeyOf(revision), revision);
  }
  return [...merged.values()].sort(compareRevisions);
}
