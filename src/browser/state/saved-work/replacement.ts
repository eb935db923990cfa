/**
 * A replacement is a change of whole files that the reader didn't type, such as Reset or a handout. This file finds
 * the last one in a draft's history, and works out what its Undo does. Nothing else is stored about it, so the Undo
 * is the same after a reload and in another tab.
 */
import { filesByName, joinFilesByName, mergeFiles } from './file-edits.ts';
import { type Revision, type RevisionReason, savedTextOf } from './revision.ts';

/** The reason that's saved for each kind of replacement. A kind's name is shown to the reader, as in "Undo reset". */
const reasons = {
  reset: 'reset',
  restore: 'restored',
  repairs: 'restored',
  handout: 'restored',
  'new file': 'restored',
  update: 'restored',
  change: 'restored',
  solution: 'solution',
  starter: 'solution',
  link: 'link',
  undo: 'undone',
} as const satisfies Record<string, RevisionReason>;

export type ReplacementName = keyof typeof reasons;

export interface Replacement {
  readonly name: string;
  /** When it happened, in milliseconds since 1970. */
  readonly at: number;
  /** The names of the files that it changed. The first file's name is `''`. */
  readonly files: readonly string[];
  readonly before: string;
  readonly after: string;
}

/** A revision with the reason `reset` stands for the book's whole text, so a partial reset is saved as `restored`. */
export const reasonFor = (name: ReplacementName, isOriginal: boolean): RevisionReason =>
  name === 'reset' && !isOriginal ? 'restored' : reasons[name];

/** Returns the name of the replacement that made a revision. Undefined for typing, and for an Undo that lost nothing. */
export function replacementNameOf({ replacement, reason }: Revision): string | undefined {
  if (replacement !== undefined || reason === 'typed' || reason === 'undone') return replacement;
  return reason === 'reset' || reason === 'link' ? reason : 'change';
}

export const undoLabelOf = (name: string): string => (name === 'undo' ? 'Redo' : `Undo ${name}`);

/** Returns the files that a revision's history has changed at `time` or later. */
export const filesEditedSince = ({ edits = {} }: Revision, time: number): string[] =>
  Object.entries(edits).flatMap(([name, { at }]) => (at >= time ? [name] : []));

/**
 * Describes the replacement at `index` in a history. Several solutions or starters in a row count as one, so that
 * Undo goes back to the reader's own code.
 */
export function readReplacement(
  history: readonly Revision[],
  index: number,
  original: string,
): Replacement | undefined {
  const last = history[index];
  const name = last && replacementNameOf(last);
  if (!last || !name) return undefined;
  // A work file's older revisions have no edits. They're in the history, but the draft never held them.
  const earlier = history.slice(0, index).filter(({ edits }) => !edits || Object.keys(edits).length > 0);
  let first = last;
  while (last.reason === 'solution' && earlier.at(-1)?.reason === 'solution') first = earlier.pop() ?? first;
  return {
    name,
    at: last.began,
    files: filesEditedSince(last, first.began),
    before: mergeFiles(earlier).text ?? savedTextOf(earlier.at(-1)) ?? original,
    after: savedTextOf(last) ?? original,
  };
}

/** Returns the text of the draft `key` with the named files from `source`. Those that `source` lacks are removed. */
export function withFilesFrom(key: string, text: string, source: string, names: readonly string[]): string {
  const [own, theirs] = [filesByName(key, text), filesByName(key, source)];
  const files = Object.keys({ ...theirs, ...own }).flatMap((name) => {
    const content = (names.includes(name) ? theirs : own)[name];
    return content === undefined ? [] : [[name, content]];
  });
  return joinFilesByName(key, Object.fromEntries(files));
}
