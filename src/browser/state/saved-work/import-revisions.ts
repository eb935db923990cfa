/** Decides, file by file, how a work file's history of one text joins the history in this browser. */
import { filesByName, hashOfFile } from './file-edits.ts';
import { type FileEdit, mergeHistories, type Revision, revisionKeyOf, savedTextOf } from './revision.ts';

interface ImportedHistory {
  /** The revisions to add. The next draft that loads them merges their files. */
  readonly revisions: readonly Revision[];
  /** Whether a file was changed on both sides. The browser's version stays, and the other is set aside. */
  readonly hasConflict: boolean;
  /** Whether the import brings back an edit of a file that the reader has reset in this browser. */
  readonly revertsReset: boolean;
}

/** @param bookHashes the hashes of the book's versions of the text's files */
export function importRevisions(
  ours: readonly Revision[],
  theirs: readonly Revision[],
  bookHashes: readonly string[] = [],
): ImportedHistory {
  const [ourLast, theirLast] = [ours.at(-1), theirs.at(-1)];
  if (!ourLast || !theirLast) return { revisions: theirs, hasConflict: false, revertsReset: false };
  const stored = new Map(ours.map((revision) => [revisionKeyOf(revision), revision.text]));
  // Without edits, these revisions only join the history. One whose key is taken gets another `tab`.
  const entries = theirs
    .filter((each) => stored.get(revisionKeyOf(each)) !== each.text)
    .map((each) => ({
      ...each,
      edits: {},
      tab: stored.has(revisionKeyOf(each)) ? `${each.tab} ${each.at}` : each.tab,
    }));

  const at = Math.max(Date.now(), ourLast.at + 1, theirLast.at + 1);
  const tab = `import ${at}`;
  const edits: Record<string, FileEdit> = {};
  const isChanged = (content: string | undefined): boolean =>
    content !== undefined && !bookHashes.includes(hashOfFile(content));
  for (const [name, content] of Object.entries(filesOf(theirLast))) {
    const own = filesOf(ourLast)[name];
    if (content === own || !isChanged(content)) continue;
    const weHadTheirs = ours.some((each) => filesOf(each)[name] === content);
    const theyHadOurs = theirs.some((each) => filesOf(each)[name] === own);
    const isTheirsLater = theyHadOurs && (!weHadTheirs || theirLast.at > ourLast.at);
    if (!isChanged(own) || isTheirsLater) edits[name] = { at, tab, replaces: ourLast.at };
    else if (!weHadTheirs) edits[name] = { at, tab, replaces: 0 };
  }
  // Their last revision gets the edits. If we already have that one, a copy does.
  const key = stored.has(revisionKeyOf(theirLast)) && { began: at, tab };
  const { replacement, ...theirText } = theirLast;
  const last: Revision = { ...theirText, ...key, reason: 'typed', at, edits };
  return {
    revisions: mergeHistories(entries, Object.keys(edits).length > 0 ? [last] : []),
    hasConflict: Object.values(edits).some(({ replaces }) => replaces === 0),
    revertsReset: Object.keys(edits).some(
      (name) => !isChanged(filesOf(ourLast)[name]) && ours.some((each) => isChanged(filesOf(each)[name])),
    ),
  };
}

function filesOf(revision: Revision): Readonly<Record<string, string | undefined>> {
  const text = savedTextOf(revision);
  return text === undefined ? {} : filesByName(revision.cell, text);
}
