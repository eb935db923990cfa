/** Exports, imports and deletes everything that the reader has saved: all drafts, the terminal's files, and their progress. */
import { browserStorage } from '../../base/dom/browser-storage.ts';
import { forgetAnswers } from '../../base/dom/earlier-answers.ts';
import { deleteKeptFiles } from '../terminal/page-files.ts';
import { SHOW_ITEM } from './agendas.ts';
import { Draft } from './draft.ts';
import { marksOf } from './file-origins.ts';
import { mirroredKeys, mirrorOf } from './mirrors.ts';
import { deleteAttempts } from './mystery-attempts.ts';
import { FROM_OUTSIDE } from './origin.ts';
import type { PageWork } from './page-work.ts';
import { keyOf, mergeHistories, savedTextOf } from './revision.ts';
import { addTerminalFile, isTerminalFile, terminalRevisions } from './terminal-files.ts';
import type { Contents } from './work.ts';

export async function exportWork(work: PageWork): Promise<Contents> {
  await readMirrors(work);
  const { revisions, ...progress } = await work.contents();
  return { revisions: [...revisions, ...terminalRevisions(revisions, work.tab)], ...progress };
}

/** Adds a work file's contents, whose code waits for Run. Returns notes for the reader about single files. */
export async function importWork(work: PageWork, contents: Contents): Promise<string[]> {
  await readMirrors(work);
  const stored = new Map(
    (await work.contents()).revisions.map((revision) => [keyOf(revision), revision.text]),
  );
  const revisions = mergeHistories([], contents.revisions).map((each) => {
    // Under another tab's name, a revision can't overwrite one that has a different text here.
    const clashes = (stored.get(keyOf(each)) ?? each.text) !== each.text;
    return { ...each, ...marksOf(FROM_OUTSIDE), tab: clashes ? `${each.tab} ${each.at}` : each.tab };
  });
  const newest = new Map(revisions.map((revision) => [revision.cell, revision]));
  const notes: (string | undefined)[] = [];
  for (const [key, revision] of newest) {
    const text = savedTextOf(revision);
    // On a page that has no History button, the reader's own text stays the current one.
    if (text !== undefined && hasNoCard(key) && mirrorOf(key)?.read() === undefined)
      notes.push(await restoreText(work, key, text));
  }
  await work.merge({
    ...contents,
    revisions: revisions.filter((each) => !isTerminalFile(each.cell) || each !== newest.get(each.cell)),
  });
  await readMirrors(work);
  return notes.filter((note) => note !== undefined);
}

export async function deleteWork(work: PageWork): Promise<void> {
  for (const key of mirroredKeys()) mirrorOf(key)?.write(undefined);
  deleteKeptFiles(browserStorage());
  browserStorage()?.removeItem(SHOW_ITEM);
  deleteAttempts();
  forgetAnswers();
  await work.deleteAll();
}

/** Whether this text belongs to the terminal, the Lab, or the editor for mysteries. */
export const hasNoCard = (key: string): boolean => isTerminalFile(key) || mirrorOf(key)?.isTrusted === false;

/** Makes a text the current one. Unless the history knows better, it's someone else's. May return a note for the reader. */
export async function restoreText(work: PageWork, key: string, text: string): Promise<string | undefined> {
  if (isTerminalFile(key)) return addTerminalFile(key, text);
  (await readDraft(work, key)).write(text, 'restored', FROM_OUTSIDE);
  return mirrorOf(key)?.read() === text ? undefined : `Your browser couldn’t save “${key}”.`;
}

/** Reading a draft adds its mirror's text to its history. */
async function readMirrors(work: PageWork): Promise<void> {
  const stored = (await work.contents()).revisions.map(({ cell }) => cell).filter(mirrorOf);
  for (const key of new Set([...mirroredKeys(), ...stored])) await readDraft(work, key);
}

async function readDraft(work: PageWork, key: string): Promise<Draft> {
  const draft = new Draft({ key, original: '' });
  await draft.read(work);
  return draft;
}
