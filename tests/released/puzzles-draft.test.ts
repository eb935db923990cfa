/** Opens the work that de0e9735c and 3b0f4c513 saved: the puzzles' draft, the chapters' draft, and two steps' programs. */

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Draft } from '../../src/browser/state/saved-work/draft.ts';
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { commandsFileOf } from '../../src/explain/chapters/chapters.ts';
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { listWorkPlaces } from '../../src/generator/content/work-places.ts';
import { readCardText } from '../../src/generator/programs/card-files.ts';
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

function readSample(release: string) {
  return {
    browser: JSON.parse(readFixture(`${release}/browser.json`)),
    workFile: readFixture(`${release}/work.json`),
    /** Each link was copied after the last edit of its card. */
    links: readFixtureRows<RecordedLink & { text: string }>(`${release}/links.jsonl`),
  };
}

const linksWithSamples = ['de0e9735c', '3b0f4c513'].flatMap((release) => {
  const { links, ...sample } = readSample(release);
  return links.map((link) => ({ release, ...sample, ...link }));
});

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

describe.each(linksWithSamples)('$cell from $release', ({ browser, workFile, cell, hash, text }) => {
  test('opens from the database, and takes another edit', async () => {
    await fillDatabase(browser.database);
    Object.assign(localStorage, browser.localStorage);
    const draft = await openDraft(cell);
    expect([draft.text.value, draft.origin.value.kind]).toEqual([text, 'own']);
    const edited = withFile(text, undefined, '// mine');
    draft.write(edited);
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
  const { browser, workFile, links } = readSample('de0e9735c');
  const { original } = readChapterCard(chapterNumbered(1));
  const commands = commandsFileOf(chapterNumbered(1));
  vi.useFakeTimers({ toFake: ['Date'], now: browser.database.texts.at(-1).at + 60_000 });
  (await openDraft(CHAPTERS_KEY, original)).write(withFile(original, commands, '- get pods'));
  await openFile(workFile, listWorkPlaces());
  const merged = (await openDraft(CHAPTERS_KEY, original)).text.value;
  vi.useRealTimers();
  const imported = links.find(({ cell }) => cell === CHAPTERS_KEY)?.text ?? '';
  expect(fileIn(merged, commands)).toBe('- get pods');
  for (const name of ['admission.ts', 'scheduler.ts'])
    expect(fileIn(merged, name)).toBe(fileIn(imported, name));
});

test.each([
  ['steps/score.ts', 'reset', 'plugin.ts', '// before the reset'],
  [CHAPTERS_KEY, 'change', 'scheduler.ts', '// mine'],
])('the last replacement that 3b0f4c513 saved for %s can be undone', async (key, name, file, typed) => {
  const { browser } = readSample('3b0f4c513');
  await fillDatabase(browser.database);
  const draft = await openDraft(key, key === CHAPTERS_KEY ? '' : readCardText(key));
  expect(draft.replacement).toMatchObject({ name, files: [file] });
  draft.undo();
  expect(fileIn(draft.text.value, file)).toContain(typed);
});
