/** Tests how a work file's texts merge with those in the browser, file by file. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Draft } from '../../../../src/browser/state/saved-work/draft.ts';
import { hashOfFile } from '../../../../src/browser/state/saved-work/file-edits.ts';
import { OWN } from '../../../../src/browser/state/saved-work/origin.ts';
import { joinFiles } from '../../../../src/runtime/card-text.ts';
import { allSaved, openBrowser, openFile, openTab, saveAsFile } from './fake-browser.ts';

const KEY = 'steps/a.ts';
const files = (first: string, second: string): string => joinFiles({ first, others: { 'b.ts': second } });
const BOOK = files('book a', 'book b');
const places = { [KEY]: { title: 'Step A', hashes: ['book a', 'book b'].map(hashOfFile) } };

async function openDraft(): Promise<Draft> {
  const draft = new Draft({ key: KEY, original: BOOK });
  await draft.open(await openTab());
  return draft;
}

/** Writes each text on a visit of its own, and returns the work file. */
async function write(...texts: string[]): Promise<string> {
  for (const text of texts) {
    vi.advanceTimersByTime(1_000);
    const draft = await openDraft();
    if (text === BOOK) draft.replace('reset', text);
    else draft.write(text);
    await allSaved();
  }
  return saveAsFile();
}

beforeEach(() => {
  openBrowser();
  vi.useFakeTimers({ toFake: ['Date'] });
});
afterEach(async () => {
  await allSaved();
  vi.unstubAllGlobals().useRealTimers();
});

test.each([
  ['different files', [files('theirs', 'book b')], [files('book a', 'ours')], files('theirs', 'ours')],
  [
    'a file that was reset here',
    [files('theirs', 'book b')],
    [files('x', 'y'), BOOK],
    files('theirs', 'book b'),
  ],
  [
    'a card that was reset there',
    [files('x', 'y'), BOOK],
    [files('ours', 'book b')],
    files('ours', 'book b'),
  ],
  ['a later version there', [files('one', 'b'), files('two', 'b')], [files('one', 'b')], files('two', 'b')],
  ['a later version here', [files('one', 'b')], [files('one', 'b'), files('two', 'b')], files('two', 'b')],
])('an import merges %s, whichever side is newer', async (name, theirs, ours, merged) => {
  for (const offset of [-3_600_000, 3_600_000]) {
    openBrowser();
    const file = await write(...theirs);
    openBrowser();
    vi.setSystemTime(Date.now() + offset);
    await write(...ours);
    const note = 'You had reset code in “Step A”, and it now has the file’s version.';
    expect(await openFile(file, places)).toEqual(name === 'a file that was reset here' ? [note] : []);
    const { text, conflicts, history } = await openDraft();
    expect([text.value, conflicts.value]).toEqual([merged, []]);
    await openFile(file, places);
    expect((await openDraft()).history.value, 'a second import adds nothing').toEqual(history.value);
  }
});

test('if both sides changed a file, the browser’s stays, and the page and the card say where the other is', async () => {
  const file = await write(files('theirs', 'their b'));
  openBrowser();
  await write(files('ours', 'book b'));
  expect(await openFile(file, places)).toEqual([
    expect.stringMatching(/^“Step A” .* its card offers the other/),
  ]);
  const draft = await openDraft();
  expect(draft.text.value).toBe(files('ours', 'their b'));
  expect(draft.conflicts.value).toMatchObject([{ name: '', content: 'theirs' }]);
  draft.write(files('ours!', 'their b'));
  expect((await openDraft()).conflicts.value).toEqual([]);
});

test('merged files keep their origins, and the next work file has the merged text', async () => {
  const file = await write(files('theirs', 'book b'));
  openBrowser();
  await write(files('book a', 'ours'));
  await openFile(file, places);
  const next = await saveAsFile();
  const draft = await openDraft();
  expect(draft.origin.value).toMatchObject({ kind: 'outside', waitsForRun: true });
  draft.replace('restore', files('book a', 'ours'));
  expect(draft.origin.value).toEqual(OWN);
  await allSaved();
  openBrowser();
  await openFile(next, places);
  expect((await openDraft()).text.value).toBe(files('theirs', 'ours'));
});
