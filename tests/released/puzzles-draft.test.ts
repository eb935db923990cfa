/** Opens the work that release de0e9735c saved: the puzzles' draft, the chapters' draft, and two steps' programs. */

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Draft } from '../../src/browser/state/saved-work/draft.ts';
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { commandsFileOf } from '../../src/explain/chapters/chapters.ts';
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { listWorkPlaces } from '../../src/generator/content/work-places.ts';
import { readChapterCard } from '../../src/generator/programs/chapter-card.ts';
import { fileIn, withFile } from '../../src/runtime/card-text.ts';
import {
  allSaved,
  fillDatabase,
  openBrowser,
  openFile,
  openTab,
} from '../browser/state/saved-work/fake-browser.ts';
import { chapterNumbered } from '../explain/chapters/run-edit.ts';
import { type RecordedLink, readFixture, readFixtureRows } from './recordings.ts';

const browser = JSON.parse(readFixture('de0e9735c/browser.json'));
const workFile = readFixture('de0e9735c/work.json');
/** Each link was copied after the last edit of its card. */
const links = readFixtureRows<RecordedLink & { text: string }>('de0e9735c/links.jsonl');

async function openDraft(key: string, original = ''): Promise<Draft> {
  const draft = new Draft({ key, original });
  await draft.open(await openTab());
  return draft;
}

beforeEach(openBrowser);
afterEach(async () => {
  await allSaved();
  vi.unstubAllGlobals();
});

describe.each(links)('$cell', ({ cell, hash, text }) => {
  test('opens from the database, and takes another edit', async () => {
    await fillDatabase(browser.database);
    Object.assign(localStorage, browser.localStorage);
    const draft = await openDraft(cell);
    expect([draft.text.value, draft.origin.value.kind]).toEqual([text, 'own']);
    const edited = withFile(text, undefined, '// mine');
    draft.write(edited, 'typed');
    const again = await openDraft(cell);
    expect([again.text.value, again.conflicts.value]).toEqual([edited, []]);
  });

  test('opens from the work file and from its link', async () => {
    expect(await openFile(workFile, listWorkPlaces())).toEqual([]);
    expect((await openDraft(cell)).text.value).toBe(text);
    expect(await decodeLink(hash)).toMatchObject({ cell, code: text });
  });
});

test('the work file’s solved chapters appear in a browser that has only typed a command', async () => {
  const { original } = readChapterCard(chapterNumbered(1));
  const commands = commandsFileOf(chapterNumbered(1));
  vi.useFakeTimers({ toFake: ['Date'], now: browser.database.texts.at(-1).at + 60_000 });
  (await openDraft(CHAPTERS_KEY, original)).write(withFile(original, commands, '- get pods'), 'typed');
  await openFile(workFile, listWorkPlaces());
  const merged = (await openDraft(CHAPTERS_KEY, original)).text.value;
  vi.useRealTimers();
  const imported = links.find(({ cell }) => cell === CHAPTERS_KEY)?.text ?? '';
  expect(fileIn(merged, commands)).toBe('- get pods');
  for (const name of ['admission.ts', 'scheduler.ts'])
    expect(fileIn(merged, name)).toBe(fileIn(imported, name));
});
