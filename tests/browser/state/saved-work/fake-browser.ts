/** Fakes a browser's storage and tabs in Node.js. */

import { signal } from '@preact/signals';
import { refusedTexts, reportWrite } from '../../../../src/browser/base/dom/unsaved-edits.ts';
import { marksOf } from '../../../../src/browser/state/saved-work/file-origins.ts';
import { importRevisions } from '../../../../src/browser/state/saved-work/import-revisions.ts';
import { FROM_OUTSIDE } from '../../../../src/browser/state/saved-work/origin.ts';
import { mergeHistories, type Revision } from '../../../../src/browser/state/saved-work/revision.ts';
import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { type IDBPDatabase, openDB } from 'idb';
import { onTestFinished, vi } from 'vitest';
import { exportWork, importWork } from '../../../../src/browser/state/saved-work/all-work.ts';
import { readJournal } from '../../../../src/browser/state/saved-work/journal.ts';
import { type PageWork, pageWork } from '../../../../src/browser/state/saved-work/page-work.ts';
import type { OldRevision } from '../../../../src/browser/state/saved-work/revision.ts';
import { DATABASE } from '../../../../src/browser/state/saved-work/schema.ts';
import { readWorkFile, writeWorkFile } from '../../../../src/browser/state/saved-work/work-file.ts';

/** Creates a fake Storage. As in a browser, its items are own properties, so `Object.keys` lists them. */
const createStorage = (): Storage =>
  Object.create({
    getItem(this: Record<string, string>, key: string) {
      return this[key] ?? null;
    },
    setItem(this: Record<string, string>, key: string, value: string) {
      this[key] = value;
    },
    removeItem(this: Record<string, string>, key: string) {
      delete this[key];
    },
  });

/** Installs the globals of a fresh browser with empty storage. */
export function openBrowser(): void {
  for (const place of refusedTexts.keys()) reportWrite(place, undefined);
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('localStorage', createStorage());
  vi.stubGlobal('sessionStorage', createStorage());
  vi.stubGlobal('location', {});
  vi.stubGlobal('addEventListener', () => {});
  // This channel delivers nothing, so tabs miss each other's edits, as sleeping tabs do.
  vi.stubGlobal(
    'BroadcastChannel',
    class extends EventTarget {
      postMessage(): void {}
      close(): void {}
    },
  );
  vi.stubGlobal('window', {});
}

export interface OldDatabase {
  readonly version: number;
  readonly revisions: readonly OldRevision[];
  readonly solved?: readonly object[];
  readonly read?: readonly object[];
  readonly runs?: readonly object[];
}

/** Creates a database of version 1 to 4, each of which added one store, and returns an open connection. */
export function createOldDatabase(contents: OldDatabase): Promise<IDBPDatabase> {
  const stores: [Exclude<keyof OldDatabase, 'version'>, string | string[]][] = [
    ['revisions', ['cell', 'began', 'tab']],
    ['solved', 'cell'],
    ['read', 'step'],
    ['runs', 'cell'],
  ];
  return openDB(DATABASE, contents.version, {
    upgrade(database) {
      for (const [name, keyPath] of stores.slice(0, contents.version)) {
        const store = database.createObjectStore(name, { keyPath });
        for (const value of contents[name] ?? []) void store.put(value);
      }
    },
  });
}

/** Gives a test's cards a page of their own. By default, its storage is empty, and forgets what they save. */
export function stubEmptyWork(overrides: Partial<PageWork> = {}): void {
  const work = {
    tab: '',
    isLate: signal(false),
    history: async () => [],
    async saveRevision() {},
    async saveProgress() {},
    listen() {},
  };
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal('document', { work: { ...work, ...overrides }, addEventListener() {}, getElementById() {} });
}

/** Gives a test's cards a page whose storage is in memory, so that it works with a fake clock, and a second tab. */
export function shareFakeWork(): { otherTab: PageWork; importText(cell: string, text: string): void } {
  let saved: Revision[] = [];
  const listeners: [tab: string, listener: Parameters<PageWork['listen']>[0]][] = [];
  const workOf = (tab: string): Partial<PageWork> => ({
    tab,
    history: async () => saved,
    async saveRevision(revision) {
      saved = mergeHistories(saved, [revision]);
      for (const [other, listener] of listeners)
        if (other !== tab) setTimeout(() => listener({ type: 'revision', revision }), 5);
    },
    listen(listener) {
      listeners.push([tab, listener]);
      return () => {};
    },
  });
  openBrowser();
  stubEmptyWork(workOf('this'));
  return {
    otherTab: workOf('other') as PageWork,
    importText(cell, text) {
      const at = (saved.at(-1)?.at ?? 0) + 1;
      const theirs = {
        cell,
        text,
        at,
        began: at,
        tab: 'file',
        reason: 'typed',
        ...marksOf(FROM_OUTSIDE),
      } as const;
      saved = mergeHistories(saved, importRevisions(saved, [...saved, theirs]).revisions);
      for (const [, listener] of listeners) listener({ type: 'replaced' });
    },
  };
}

/** Opens another tab, which is also what a reload looks like. */
export async function openTab(): Promise<PageWork> {
  vi.stubGlobal('document', { addEventListener() {} });
  const work = pageWork();
  await work.save();
  return work;
}

/** Resolves when the database has every edit. */
export const allSaved = (): Promise<unknown> =>
  vi.waitUntil(() => readJournal().length === 0, { interval: 1, timeout: 30_000 });

/** Creates the database with the contents of a recorded sample, which has today's version. */
export async function fillDatabase(sample: Record<'texts' | 'solved' | 'read', object[]>): Promise<void> {
  await openTab();
  const database = await openDB(DATABASE);
  for (const store of ['texts', 'solved', 'read'] as const)
    for (const value of sample[store]) await database.put(store, value);
  database.close();
}

export const saveAsFile = async (): Promise<string> => writeWorkFile(await exportWork(await openTab()));
export const openFile = async (file: string, places = {}): Promise<string[]> =>
  importWork(await openTab(), readWorkFile(file), places);
