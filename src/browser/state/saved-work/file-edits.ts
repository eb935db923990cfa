/**
 * Combines two browser tabs' edits to a shared draft, file by file. A revision holds all files, so a tab that
 * saves before another tab's last keystroke has reached it saves an outdated copy of that tab's file.
 */
import { type Files, joinFiles, splitFiles } from '../../../runtime/card-text.ts';
import { type Revision, savedTextOf } from './revision.ts';

/** Returns a text's files by name. The first file's name is `''`. */
export function filesByName(text: string): Files {
  const { first, others } = splitFiles(text);
  return { '': first, ...others };
}

/** Sets `editedAt` for the files that a revision adds, changes or removes. A reset replaces all files. */
export function withEditTimes(
  revision: Revision,
  previous: Revision | undefined,
  original: string,
): Revision {
  if (revision.reason === 'reset') return revision;
  const [before, after] = [filesByName(savedTextOf(previous) ?? original), filesByName(revision.text)];
  const editedAt = { ...previous?.editedAt };
  for (const name of Object.keys({ ...before, ...after }))
    if (before[name] !== after[name]) editedAt[name] = revision.at;
  return { ...revision, editedAt };
}

/** Combines the latest edit of each file. Returns undefined if the newest revision already has them all. */
export function combineEdits(history: readonly Revision[]): Pick<Revision, 'text' | 'editedAt'> | undefined {
  const recent = history.slice(history.findLastIndex(({ editedAt }) => !editedAt) + 1);
  const newest = recent.at(-1);
  if (!newest) return undefined;
  const [files, editedAt] = [{ ...filesByName(newest.text) }, { ...newest.editedAt }];
  for (const revision of recent)
    for (const [name, at] of Object.entries(revision.editedAt ?? {})) {
      if (at <= (editedAt[name] ?? 0)) continue;
      editedAt[name] = at;
      const content = filesByName(revision.text)[name];
      if (content === undefined) delete files[name];
      else files[name] = content;
    }
  const { '': first = '', ...others } = files;
  const text = joinFiles({ first, others });
  return text === joinFiles(splitFiles(newest.text)) ? undefined : { text, editedAt };
}
