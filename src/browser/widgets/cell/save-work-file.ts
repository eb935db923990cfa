/** Downloads all of a reader's work, after the question about passwords. Older versions are checked too. */
import { splitFiles } from '../../../runtime/card-text.ts';
import { download } from '../../base/dom/download.ts';
import { mayLeave, type Outgoing } from '../../base/dom/may-leave.tsx';
import { compareRevisions } from '../../state/saved-work/revision.ts';
import type { Contents } from '../../state/saved-work/work.ts';
import { writeWorkFile } from '../../state/saved-work/work-file.ts';

/** Beside the folder of the site's scripts; the dev server has it at its root. */
const BOOK_LINES = `${import.meta.env.DEV ? '' : '..'}/book-lines.json`;

/** False if the reader canceled. */
export async function saveWorkFile(contents: Contents): Promise<boolean> {
  // Without the list, the question also shows the book's own lines.
  const known: string[] = await fetch(new URL(BOOK_LINES, import.meta.url))
    .then((response) => response.json())
    .catch(() => []);
  if (!(await mayLeave('Save', filesIn(contents), known))) return false;
  download(new Blob([writeWorkFile(contents)], { type: 'application/json' }), 'one-pod-work', 'json');
  return true;
}

/** Each file of each version, with the newest first. */
export function filesIn({ revisions }: Pick<Contents, 'revisions'>): Outgoing {
  const seen = new Set<string>();
  return revisions
    .toSorted((a, b) => compareRevisions(b, a))
    .flatMap(({ cell, text }) => {
      const age = seen.has(cell) ? ', in its history' : '';
      seen.add(cell);
      const { first, others } = splitFiles(text);
      const named = Object.entries(others).map(([name, own]) => [`${name} of ${cell}${age}`, own] as const);
      return [[cell + age, first] as const, ...named];
    });
}
