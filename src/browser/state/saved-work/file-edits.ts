/**
 * Merges a draft's revisions file by file. A revision holds all files, but its tab may have saved it without
 * knowing the others: before another tab's message arrived, or before the database opened. So each revision
 * says which files it changed, and what they held before. An edit only replaces the text that it started from.
 * Otherwise it's set aside, and stays in the history.
 */
import { type Files, joinFiles, splitFiles } from '../../../runtime/card-text.ts';
import { shortHash } from '../../base/dom/short-hash.ts';
import type { FileEdit, FileEdits, Revision } from './revision.ts';
import { isOneFile } from './text-keys.ts';

/** A file as one edit left it. */
export interface FileVersion extends FileEdit {
  readonly name: string;
  /** The first revision with this edit. */
  readonly revision: Revision;
  /** Undefined if the edit removed the file. */
  readonly content: string | undefined;
}

interface MergedFiles {
  /** Undefined if the newest revision already has the merged text. */
  readonly text: string | undefined;
  readonly edits: FileEdits;
  /** The last version of each file that was set aside. */
  readonly setAside: readonly FileVersion[];
}

/** Returns the files in the text of the draft `key`. The first file's name is `''`. */
export function filesByName(key: string, text: string): Files {
  if (isOneFile(key)) return { '': text };
  const { first, others } = splitFiles(text);
  return { '': first, ...others };
}

/** The inverse of `filesByName`. */
export const joinFilesByName = (key: string, { '': first = '', ...others }: Files): string =>
  isOneFile(key) ? first : joinFiles({ first, others });

/** Returns the names of the files that differ between two texts of the draft `key`, or that only one of them has. */
export function changedFiles(key: string, before: string, after: string): string[] {
  const [oldFiles, newFiles] = [filesByName(key, before), filesByName(key, after)];
  return Object.keys({ ...oldFiles, ...newFiles }).filter((name) => oldFiles[name] !== newFiles[name]);
}

/** Adds an edit for each file that `revision` adds, changes or removes, compared with the text `before`. */
export function withEdits(revision: Revision, known: FileEdits, before: string): Revision {
  const { cell, at, tab, text } = revision;
  const oldFiles = filesByName(cell, before);
  const edits = { ...known };
  for (const name of changedFiles(cell, before, text)) {
    const last = known[name];
    // Typing updates a revision in place, so an edit can't refer to the same tab's previous keystroke.
    const replaces = last?.tab === tab ? last.replaces : (last?.at ?? hashOfFile(oldFiles[name]));
    edits[name] = { at, tab, replaces };
  }
  return { ...revision, edits };
}

export const hashOfFile = (content = ''): string => shortHash(content);

/** Replays the edits in a history, oldest first. */
export function mergeFiles(history: readonly Revision[]): MergedFiles {
  const current = new Map<string, FileVersion>();
  const setAside: FileVersion[] = [];
  for (const version of listVersions(history)) {
    if (mayReplace(version, current.get(version.name), setAside)) current.set(version.name, version);
    else setAside.push(version);
  }
  const winners = [...current.values()];
  const newest = history.at(-1);
  return {
    text: newest && withVersions(newest, winners),
    edits: Object.fromEntries(winners.map(({ name, at, tab, replaces }) => [name, { at, tab, replaces }])),
    setAside: [...new Map(setAside.map((version) => [version.name, version])).values()],
  };
}

function mayReplace(
  { name, tab, replaces, content }: FileVersion,
  current: FileVersion | undefined,
  setAside: readonly FileVersion[],
): boolean {
  if (!current || current.tab === tab || current.content === content) return true;
  if (current.revision.reason === 'reset' && current.at === current.revision.at) return true;
  if (typeof replaces === 'string') return replaces === hashOfFile(current.content);
  // A later time than the current edit's means that this tab has missed a revision in between.
  return replaces >= current.at && !setAside.some((other) => other.name === name && other.at === replaces);
}

/** Lists each edit since the last revision that replaced all files, oldest first. */
function listVersions(history: readonly Revision[]): FileVersion[] {
  const since = history.findLast(({ edits, editedAt }) => !edits && !editedAt)?.at ?? 0;
  const holders = new Map<string, { name: string; edit: FileEdit; first: Revision; last: Revision }>();
  for (const revision of history.filter(({ at }) => at >= since))
    for (const [name, edit] of Object.entries(editsOf(revision))) {
      const id = `${name} ${edit.at} ${edit.tab}`;
      const first = holders.get(id)?.first ?? revision;
      if (edit.at >= since) holders.set(id, { name, edit, first, last: revision });
    }
  const versions = [...holders.values()].map(({ name, edit, first, last }) => {
    // After a reset, later revisions have the file as a later edition of the book wrote it.
    const content = filesByName(last.cell, last.text)[name];
    return { ...edit, name, revision: first, content };
  });
  return versions.sort((a, b) => a.at - b.at || (a.tab < b.tab ? -1 : 1));
}

/** Returns a revision's edits. Those of older revisions all get the same tab, so they replace each other. */
function editsOf({ cell, text, reason, at, edits, editedAt }: Revision): FileEdits {
  if (edits) return edits;
  const names = reason === 'reset' ? [] : Object.keys(editedAt ?? filesByName(cell, text));
  return Object.fromEntries(
    names.map((name) => [name, { at: editedAt?.[name] ?? at, tab: '', replaces: 0 }]),
  );
}

/** Puts the versions into a revision's text. Returns undefined if that changes nothing. */
function withVersions({ cell, text }: Revision, versions: readonly FileVersion[]): string | undefined {
  const files = { ...filesByName(cell, text) };
  const differing = versions.filter(({ name, content }) => files[name] !== content);
  if (differing.length === 0) return undefined;
  for (const { name, content } of differing)
    if (content === undefined) delete files[name];
    else files[name] = content;
  return joinFilesByName(cell, files);
}
