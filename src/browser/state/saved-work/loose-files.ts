/**
 * The Lab's programs, the files in the terminal and the reader's own mystery, as part of their work. These places keep only
 * each file's current text, and a work file has revisions. A file's key is its place and its name, such as `Lab: cluster.ts`.
 */

import { browserStorage } from '../../base/dom/browser-storage.ts';
import { deleteKeptFiles, keptFiles, PageFiles } from '../terminal/page-files.ts';
import { keepProgram, keptPrograms } from './lab-programs.ts';
import { deleteDraft, readDraft, saveDraft } from './mystery-draft.ts';
import { compareRevisions, type Revision, revise } from './revision.ts';

interface Place {
  readonly prefix: string;
  read(): Record<string, string>;
  write(name: string, text: string): boolean;
}

export const LAB_PREFIX = 'Lab: ';

const places: readonly Place[] = [
  { prefix: LAB_PREFIX, read: keptPrograms, write: keepProgram },
  {
    prefix: 'Prompt: ',
    read: () => keptFiles(browserStorage()),
    write: (name, text) => new PageFiles(browserStorage()).write(name, text),
  },
  {
    prefix: 'Mystery: ',
    read: (text = readDraft()) => (text === undefined ? {} : { 'your own': text }),
    write: (_name, text) => saveDraft(text),
  },
];

export const isLooseFile = (key: string): boolean => places.some(({ prefix }) => key.startsWith(prefix));

/** Whether the browser has saved it. */
export const writeLooseFile = (key: string, text: string): boolean =>
  places.some(({ prefix, write }) => key.startsWith(prefix) && write(key.slice(prefix.length), text));

const currentTexts = (): Map<string, string> =>
  new Map(
    places.flatMap(({ prefix, read }) =>
      Object.entries(read()).map(([name, text]) => [prefix + name, text] as const),
    ),
  );

const newestOf = (revisions: readonly Revision[]): Map<string, Revision> =>
  new Map(
    revisions
      .filter(({ cell }) => isLooseFile(cell))
      .sort(compareRevisions)
      .map((revision) => [revision.cell, revision]),
  );

/** A revision for each file that was changed or reset since the `known` ones. */
export function changedLooseFiles(known: readonly Revision[], tab: string): Revision[] {
  const texts = currentTexts();
  const newest = newestOf(known);
  return [...new Set([...texts.keys(), ...newest.keys()])].flatMap((cell) => {
    const [text, last] = [texts.get(cell), newest.get(cell)];
    if (text === (last?.reason === 'reset' ? undefined : last?.text)) return [];
    const reason = text === undefined ? 'reset' : 'restored';
    return revise(last, { cell, tab, reason, text: text ?? '' }, Date.now());
  });
}

/** Adds those of a work file, except where the reader has their own version here. */
export function addLooseFiles(revisions: readonly Revision[]): void {
  const own = currentTexts();
  for (const [key, { reason, text }] of newestOf(revisions))
    if (reason !== 'reset' && !own.has(key)) writeLooseFile(key, text);
}

export function deleteLooseFiles(): void {
  for (const file of Object.keys(keptPrograms())) keepProgram(file, undefined);
  deleteKeptFiles(browserStorage());
  deleteDraft();
  // Importing this key from earlier-answers.ts would add that module to every page with a card.
  browserStorage()?.removeItem('one-pod.sharing');
}
