/** Fakes a browser's storage and tabs in Node.js. */
import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { type IDBPDatabase, openDB } from 'idb';
import { vi } from 'vitest';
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

/** Opens another tab, which is also what a reload looks like. */
export function openTab(): Promise<PageWork> {
  vi.stubGlobal('document', { addEventListener() {} });
  return pageWork();
}

/** Resolves when the database has every edit. */
export const allSaved = (): Promise<unknown> =>
  vi.waitUntil(() => readJournal().length === 0, { interval: 1, timeout: 30_000 });

export const saveAsFile = async (): Promise<string> => writeWorkFile(await exportWork(await openTab()));
export const openFile = async (file: string): Promise<string[]> =>
  importWork(await openTab(), readWorkFile(file));
