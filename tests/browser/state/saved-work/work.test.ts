/** Tests saving the reader's work in IndexedDB, and the in-memory fallback. */
import { loadRun, saveRun } from '../../../../src/browser/state/saved-work/last-runs.ts';
import 'fake-indexeddb/auto';
import { IDBFactory, IDBObjectStore } from 'fake-indexeddb';
import { openDB } from 'idb';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Revision } from '../../../../src/browser/state/saved-work/revision.ts';
import { DATABASE, type SavedRun, VERSION } from '../../../../src/browser/state/saved-work/schema.ts';
import { Work } from '../../../../src/browser/state/saved-work/work.ts';

const revision = (text: string, at: number, cell = 'a.ts', tab = 'tab'): Revision => ({
  cell,
  began: at,
  at,
  tab,
  reason: 'typed',
  text,
  waitsForRun: false,
});

async function open(): Promise<Work> {
  const work = new Work();
  await work.save();
  return work;
}

beforeEach(() => {
  vi.stubGlobal('indexedDB', new IDBFactory());
});

test('saved work survives reopening, with each cell’s history in chronological order', async () => {
  const work = await open();
  await Promise.all([
    work.saveRevision(revision('two', 20)),
    work.saveRevision(revision('one', 10)),
    work.saveRevision(revision('else', 15, 'a.tsx')),
    work.markSolved({ cell: 'a.ts', at: 30, step: 14 }),
    work.markRead({ step: 13, at: 25 }),
  ]);
  work.close();
  const again = await open();
  expect(again.saveError).toBeUndefined();
  expect((await again.history('a.ts')).map(({ text }) => text)).toEqual(['one', 'two']);
  expect((await again.contents()).solved).toEqual([{ cell: 'a.ts', at: 30, step: 14 }]);
  expect((await again.contents()).read).toEqual([{ step: 13, at: 25 }]);
});

test('a write that takes long doesn’t count as a database that hasn’t opened', async () => {
  const work = await open();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const saving = work.saveRevision(revision('slow', 10));
  // The fake database answers in a later task, so the clock moves on before the write has ended.
  for (let turn = 0; turn < 20; turn++) await Promise.resolve();
  vi.advanceTimersByTime(6_000);
  expect([work.isLate.value, work.saveError]).toEqual([false, undefined]);
  await saving;
});

test('a revision that’s saved repeatedly appears once in the history', async () => {
  const work = await open();
  await work.saveRevision(revision('o', 10));
  void work.saveRevision({ ...revision('on', 10), at: 11 });
  await work.saveRevision({ ...revision('one', 10), at: 12 });
  expect((await work.history('a.ts')).map(({ text }) => text)).toEqual(['one']);
});

test.each([
  ['without IndexedDB', () => vi.stubGlobal('indexedDB', undefined)],
  [
    'where it is refused',
    () =>
      vi.stubGlobal('indexedDB', {
        open: () => {
          throw new DOMException('no', 'SecurityError');
        },
      }),
  ],
])('%s, work is kept in memory, and saveError says so', async (_where, refuse) => {
  refuse();
  const work = await open();
  expect(work.saveError).toContain('doesn’t let this page save anything');
  await work.saveRevision(revision('one', 10));
  expect((await work.history('a.ts')).map(({ text }) => text)).toEqual(['one']);
  expect((await work.contents()).revisions).toHaveLength(1);
});

test('a full disk sets saveError, and the failed write is retried with the next save', async () => {
  const work = await open();
  const put = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  await work.saveRevision(revision('one', 10));
  expect(work.saveError).toContain('has no more room');
  expect(await work.history('a.ts')).toHaveLength(1);
  put.mockRestore();
  await work.saveRevision(revision('two', 20));
  expect(work.saveError).toBeUndefined();
  work.close();
  expect((await (await open()).history('a.ts')).map(({ text }) => text)).toEqual(['one', 'two']);
});

test('merge adds only the missing revisions, and deleteAll removes everything', async () => {
  const work = await open();
  await work.saveRevision(revision('mine', 10));
  const more = {
    revisions: [revision('theirs', 5, 'a.ts', 'elsewhere')],
    solved: [{ cell: 'a.ts', at: 1, step: 14 }],
    read: [{ step: 13, at: 1 }],
  };
  await work.merge(more);
  await work.merge(more);
  expect((await work.history('a.ts')).map(({ text }) => text)).toEqual(['theirs', 'mine']);
  await work.deleteAll();
  expect(await work.contents()).toEqual({ revisions: [], solved: [], read: [] });
});

test('a program’s last run is saved, until deleteAll removes it', async () => {
  const work = await open();
  const run = (text: string, at: number): SavedRun => ({
    cell: 'a.ts',
    at,
    code: text,
    exitCode: 0,
    outputs: [{ kind: 'log', level: 'log', text }],
  });
  await saveRun(run('one', 10));
  await saveRun(run('two', 20));
  work.close();
  const again = await open();
  expect(await loadRun('a.ts')).toEqual(run('two', 20));
  expect(await loadRun('b.ts')).toBeUndefined();
  await again.deleteAll();
  expect(await loadRun('a.ts')).toBeUndefined();
});

test('pages stop saving, and say why, once a newer book has upgraded the database', async () => {
  const before = await open();
  const newer = await openDB(DATABASE, VERSION + 1);
  for (const work of [before, await open()]) {
    await work.saveRevision(revision('one', 10));
    expect(work.saveError).toContain('A newer version of the book');
  }
  expect(await newer.getAll('texts')).toEqual([]);
});
