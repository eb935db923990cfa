/** Tests the way into version 5: from older databases, from localStorage, and with an old tab still open. */

import { type IDBPDatabase, openDB } from 'idb';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { hasUnsavedEdits, reportWrite } from '../../../../../src/browser/base/dom/unsaved-edits.ts';
import { deleteWork } from '../../../../../src/browser/state/saved-work/all-work.ts';
import { Draft } from '../../../../../src/browser/state/saved-work/draft.ts';
import { addToJournal, readJournal } from '../../../../../src/browser/state/saved-work/journal.ts';
import { loadRun, saveRun } from '../../../../../src/browser/state/saved-work/last-runs.ts';
import { readMarker } from '../../../../../src/browser/state/saved-work/marker.ts';
import { readMirrors } from '../../../../../src/browser/state/saved-work/migration/mirrors.ts';
import { OWN } from '../../../../../src/browser/state/saved-work/origin.ts';
import type { PageWork } from '../../../../../src/browser/state/saved-work/page-work.ts';
import type { OldRevision, Revision } from '../../../../../src/browser/state/saved-work/revision.ts';
import { DATABASE } from '../../../../../src/browser/state/saved-work/schema.ts';
import { readFixture } from '../../../../released/recordings.ts';
import {
  createOldDatabase,
  type OldDatabase,
  openBrowser,
  openFile,
  openTab,
  saveAsFile,
} from '../fake-browser.ts';

const recorded: { database: Required<OldDatabase>; localStorage: Record<string, string> } = JSON.parse(
  readFixture('51896964a/browser.json'),
);

const old = (cell: string, text: string, at: number, more: Partial<Revision> = {}): OldRevision => ({
  cell,
  began: at,
  at,
  tab: 'old',
  reason: 'typed',
  text,
  ...more,
});

async function openDraft(work: PageWork, key: string): Promise<Draft> {
  const draft = new Draft({ key, original: '// book' });
  await draft.open(work);
  return draft;
}

const textsOf = async (work: PageWork, key: string): Promise<string[]> =>
  (await work.history(key)).map(({ text }) => text);

function refuse(): never {
  throw new DOMException('full', 'QuotaExceededError');
}

beforeEach(openBrowser);
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
  reportWrite('database', undefined);
});

describe('the browser storage of 51896964a', () => {
  async function expectEveryText(work: PageWork): Promise<void> {
    const savedText = async (key: string) => (await openDraft(work, key)).savedText;
    expect(await savedText('handoff/what-if.ts')).toContain('// my retired draft');
    expect(await savedText('cluster/run.ts')).toContain('// my chapter');
    expect(await savedText('steps/bind.ts')).toContain('and only in the journal');
    expect(await savedText('story/plugin.ts')).toContain('// only in localStorage');
    expect(await savedText('Mystery: your own')).toBe(recorded.localStorage['one-pod.own-mystery']);
    expect(await savedText('Lab: cluster.ts')).toBe(
      JSON.parse(recorded.localStorage['one-pod.lab.programs'] ?? '')['cluster.ts'],
    );
    expect(await textsOf(work, 'story/webhook.ts')).toEqual([expect.stringContaining('// my webhook')]);
    const linked = await openDraft(work, 'steps/filter.ts');
    expect([linked.text.value, linked.origin.value.waitsForRun, linked.ownText]).toEqual([
      expect.stringContaining('from a link'),
      true,
      expect.stringContaining('// my filter'),
    ]);
  }

  beforeEach(async () => {
    Object.assign(localStorage, recorded.localStorage);
    (await createOldDatabase(recorded.database)).close();
  });

  test('opens with each text, version and mark, and leaves no text in localStorage', async () => {
    await openTab();
    expect([readJournal(), readMirrors()]).toEqual([[], []]);
    expect(readMarker().texts).toContain('story/plugin.ts');
    const work = await openTab();
    await expectEveryText(work);
    const { revisions, solved, read } = await work.contents();
    const unchanged = recorded.database.revisions.filter(({ cell }) => cell !== 'steps/bind.ts');
    expect(revisions).toEqual(expect.arrayContaining(unchanged));
    expect(revisions).toHaveLength(recorded.database.revisions.length + 3);
    expect([solved.map(({ cell }) => cell), read.map(({ step }) => step)]).toEqual([
      ['handoff/gather.ts'],
      [14],
    ]);
  });

  test('keeps its texts in localStorage until the database has room for them', async () => {
    const full = [
      vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(refuse),
      vi.spyOn(Object.getPrototypeOf(localStorage), 'setItem').mockImplementation(refuse),
    ];
    await expectEveryText(await openTab());
    expect({ ...localStorage }).toEqual(recorded.localStorage);
    for (const spy of full) spy.mockRestore();
    await expectEveryText(await openTab());
  });

  test('while the database is blocked, a mirror’s text opens, and stays older than later edits', async () => {
    const factory = indexedDB;
    vi.stubGlobal('indexedDB', undefined);
    const plugin = await openDraft(await openTab(), 'story/plugin.ts');
    const before = plugin.text.value;
    expect([before, plugin.origin.value]).toEqual([expect.stringContaining('only in localStorage'), OWN]);
    plugin.write('// later');
    expect((await openDraft(await openTab(), 'Lab: cluster.ts')).origin.value.waitsForRun).toBe(true);
    expect(readMirrors()).toHaveLength(4);
    vi.stubGlobal('indexedDB', factory);
    expect(await textsOf(await openTab(), 'story/plugin.ts')).toEqual([before, '// later']);
    expect(readMirrors()).toEqual([]);
  });

  test('a page that closes between the commit and the cleanup doesn’t cause duplicates', async () => {
    const { revisions } = await (await openTab()).contents();
    Object.assign(localStorage, recorded.localStorage);
    expect((await (await openTab()).contents()).revisions).toEqual(revisions);
  });

  test('“Delete all” removes the mirrors, even if the database is blocked', async () => {
    vi.stubGlobal('indexedDB', undefined);
    await deleteWork(await openTab());
    expect((await (await openTab()).contents()).revisions).toEqual([]);
  });
});

const unmarked = [
  old('steps/score.ts', 'await onePod();', 1),
  old('steps/score.ts', 'await busyDay();', 2),
  old('workbench/score.ts', '// on the workbench', 3),
  old('a.ts', '// mine', 4),
  old('a.ts', '// theirs', 5, { reason: 'link' }),
  old('a.ts', '// theirs, edited', 6),
  old('cluster/run.ts', '// only runs once, but runtime.createContainer makes another.', 7),
  old('Lab: cluster.ts', '// imported', 8, { isFromOutside: true }),
  old('Lab: cluster.ts', '// mine', 9),
  old('Lab: cluster.ts', '// imported', 10),
];
const converted = [
  ['steps/score.ts', 'await onePod();', false],
  ['workbench/score.ts', 'await busyDay();', false],
  ['workbench/score.ts', '// on the workbench', false],
  ['a.ts', '// mine', false],
  ['a.ts', '// theirs', true],
  ['a.ts', '// theirs, edited', true],
  ['cluster/run.ts', '// can exit at any time, but its Pod should keep running.', false],
  ['Lab: cluster.ts', '// imported', true],
  ['Lab: cluster.ts', '// mine', false],
  ['Lab: cluster.ts', '// imported', true],
] as const;
const summaryOf = async (work: PageWork) =>
  (await work.contents()).revisions.map(({ cell, text, waitsForRun }) => [cell, text, waitsForRun]);

test.each([1, 3, 4])('a database of version %i gets today’s keys, wording and marks', async (version) => {
  const progress =
    version > 1 ? { solved: [{ cell: 'a.ts', at: 1, step: 14 }], read: [{ step: 13, at: 1 }] } : {};
  (await createOldDatabase({ version, revisions: unmarked, ...progress })).close();
  const work = await openTab();
  expect(await summaryOf(work)).toEqual(converted);
  expect(await work.contents()).toMatchObject(progress);
  const database = await openDB(DATABASE);
  expect([database.version, ...database.objectStoreNames]).toEqual([5, 'read', 'solved', 'texts']);
});

test('journal entries are converted like the database’s revisions', async () => {
  (await createOldDatabase({ version: 3, revisions: unmarked.slice(3, 5) })).close();
  for (const entry of unmarked.toSpliced(3, 2)) addToJournal(entry as Revision);
  await openTab();
  expect(readJournal()).toEqual([]);
  expect(await summaryOf(await openTab())).toEqual(converted);
});

test('a work file is converted too, all of it waits for Run, and a second import adds nothing', async () => {
  await openFile(JSON.stringify({ format: 'one-pod work', version: 1, revisions: unmarked, solved: [] }));
  await openFile(await saveAsFile());
  expect(await summaryOf(await openTab())).toEqual(converted.map(([cell, text]) => [cell, text, true]));
});

test('a text without marks doesn’t wait for Run if its card’s last result shows that it ran', async () => {
  const run = (cell: string, code: string) => ({ cell, code, at: 2, exitCode: 0, outputs: [] });
  const keys = ['a.ts', 'b.ts', 'c.ts'];
  const revisions = keys.map((key) => old(key, '// theirs', 1, { reason: 'link' }));
  (await createOldDatabase({ version: 4, revisions, runs: [run('a.ts', '// theirs')] })).close();
  await saveRun(run('b.ts', '// theirs'));
  await saveRun(run('c.ts', '// other'));
  await openTab();
  const work = await openTab();
  const drafts = await Promise.all(keys.map((key) => openDraft(work, key)));
  expect(drafts.map(({ origin }) => origin.value)).toEqual(
    [false, false, true].map((waitsForRun) => ({ kind: 'outside', waitsForRun, mayUseNetwork: false })),
  );
  expect(await loadRun('a.ts')).toEqual(run('a.ts', '// theirs'));
});

test.each([
  [
    'is interrupted',
    function (this: IDBObjectStore) {
      this.transaction.abort();
      refuse();
    },
  ],
  ['doesn’t fit on the disk', refuse],
])('if the upgrade %s, the texts open, and the next page upgrades', async (_, fail) => {
  (await createOldDatabase({ version: 3, revisions: unmarked })).close();
  const put = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(fail as () => never);
  const work = await openTab();
  expect(work.saveError).toContain('Couldn’t update your saved work');
  expect(await summaryOf(work)).toEqual(converted);
  (await openDraft(work, 'b.ts')).write('// meanwhile');
  put.mockRestore();
  expect(await summaryOf(await openTab())).toEqual([...converted, ['b.ts', '// meanwhile', false]]);
});

test('while an old tab holds up the upgrade, pages go on, and their work appears once it closes', async () => {
  const oldTab = await createOldDatabase({
    version: 3,
    revisions: [old('a.ts', '// a', 1), old('b.ts', '// b', 2)],
  });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const opening = [openTab(), openTab()] as const;
  await vi.runAllTimersAsync();
  vi.useRealTimers();
  const [first, second] = await Promise.all(opening);
  expect(second.saveError).toContain('Close the book’s other tabs');
  const [a, b] = [await openDraft(first, 'a.ts'), await openDraft(second, 'b.ts')];
  b.write('// meanwhile');
  expect([readJournal().length, hasUnsavedEdits()]).toEqual([1, false]);
  oldTab.close();
  await vi.waitUntil(() => a.text.value === '// a' && b.text.value === '// b', { timeout: 30_000 });
  expect([b.conflicts.value[0]?.content, second.saveError]).toEqual(['// meanwhile', undefined]);
  expect(await textsOf(await openTab(), 'b.ts')).toEqual(['// b', '// meanwhile', '// b']);
});

test('an old tab that reconnects can’t write to the database, and its edits arrive through localStorage', async () => {
  const [key, item] = ['Mystery: your own', 'one-pod.own-mystery'];
  localStorage.setItem(item, '# one');
  const oldTab = await createOldDatabase({ version: 3, revisions: [old(key, '# one', 1)] });
  let reconnected: Promise<IDBPDatabase> | undefined;
  oldTab.addEventListener('versionchange', () => {
    oldTab.close();
    reconnected = openDB(DATABASE);
  });
  await openTab();
  // The old tab takes the missing mirror for a Reset.
  const reset = old(key, '# book', 2, { reason: 'reset', tab: 'old mirror', waitsForRun: false }) as Revision;
  addToJournal(reset);
  await expect(async () => (await reconnected)?.put('revisions', reset)).rejects.toThrow();
  expect(await textsOf(await openTab(), key)).toEqual(['# one']);

  const work = await openTab();
  addToJournal(old(key, '# two', 3, { waitsForRun: false }) as Revision);
  localStorage.setItem(item, '# two');
  (await openDraft(work, key)).write('# three');
  expect(await textsOf(await openTab(), key)).toEqual(['# one', '# two', '# three']);
  expect([readJournal(), readMirrors()]).toEqual([[], []]);
});
