/** The Lab's programs as part of the reader's work. The Lab keeps one text for each, and a work file has revisions. */
import { keepProgram, keptPrograms } from '../../lab/kept-programs.ts';
import { compareRevisions, type Revision, revise } from './revision.ts';

const PREFIX = 'Lab: ';

/** Undefined for a program of the book's other pages. */
export const labFileOf = (cell: string): string | undefined =>
  cell.startsWith(PREFIX) ? cell.slice(PREFIX.length) : undefined;

function newestByFile(revisions: readonly Revision[]): Map<string, Revision> {
  const newest = new Map<string, Revision>();
  for (const revision of [...revisions].sort(compareRevisions)) {
    const file = labFileOf(revision.cell);
    if (file !== undefined) newest.set(file, revision);
  }
  return newest;
}

/** A revision for each program that was changed or reset in the Lab since the `known` ones. */
export function changesInLab(known: readonly Revision[], tab: string): Revision[] {
  const texts = new Map(Object.entries(keptPrograms()));
  const newest = newestByFile(known);
  return [...new Set([...texts.keys(), ...newest.keys()])].flatMap((file) => {
    const [text, last] = [texts.get(file), newest.get(file)];
    if (text === (last?.reason === 'reset' ? undefined : last?.text)) return [];
    const reason = text === undefined ? 'reset' : 'restored';
    return revise(last, { cell: PREFIX + file, tab, reason, text: text ?? '' }, Date.now());
  });
}

/** Gives the Lab the programs of a work file, except those that the reader has changed here, too. */
export function addToLab(revisions: readonly Revision[]): void {
  const own = keptPrograms();
  for (const [file, { reason, text }] of newestByFile(revisions))
    if (reason !== 'reset' && !(file in own)) keepProgram(file, text);
}

export function emptyLab(): void {
  for (const file of Object.keys(keptPrograms())) keepProgram(file, undefined);
}
