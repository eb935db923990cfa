/**
 * A reader's work: the history of each cell, what is solved and what was read. It is kept in the browser (IndexedDB). What the
 * browser refuses (a private window, a full disk) lives as long as the page, and `trouble` says so in words.
 */
import { type IDBPDatabase, type IDBPObjectStore, openDB } from 'idb';
import { lessonKey, workbenchOf } from '../../../explain/workbenches.ts';
import { committed } from './committed.ts';
import { atHome, homeOf } from './home.ts';
import { addToJournal, readJournal, removeFromJournal } from './journal.ts';
import { deleteRuns, savedRun, saveRun } from './last-runs.ts';
import { keyOf, mergeHistories, type Revision } from './revision.ts';
import {
  DATABASE,
  type KeptRun,
  migrate,
  type Read,
  type Solved,
  VERSION,
  type WorkSchema,
} from './schema.ts';

/** All of it, as it is exported and imported. */
export interface Contents {
  readonly revisions: readonly Revision[];
  readonly solved: readonly Solved[];
  readonly read: readonly Read[];
}

export class Work {
  /** What stands between the reader's work and the disk, in words; undefined while all is well. */
  trouble: string | undefined;
  #database: IDBPDatabase<WorkSchema> | undefined;
  /** What this page has written and the browser has not taken. */
  readonly #unsaved = new Map<string, Revision>();
  readonly #unsavedSolved = new Map<string, Solved>();
  readonly #unsavedRead = new Map<number, Read>();
  #reconnected: Promise<void> | undefined;
  #saving: Promise<void> | undefined;
  #writing: Promise<void> = Promise.resolve();

  static async open(): Promise<Work> {
    const work = new Work();
    await work.#connect(VERSION);
    const revisions = readJournal();
    if (revisions.length > 0) await work.merge({ revisions, solved: [], read: [] });
    return work;
  }

  /** Without a version, it opens the database as a newer book has left it. Migrations only add, so that works. */
  async #connect(version?: number): Promise<void> {
    try {
      this.#database = await openDB<WorkSchema>(DATABASE, version, {
        upgrade: (database, from, _to, transaction) => migrate(database, from, transaction),
        // Another tab wants to upgrade or delete the database, and waits until this one has closed it.
        blocking: (_current, wanted) => {
          this.close();
          if (wanted === null) this.#lose();
          else this.#reconnected = this.#connect();
        },
        terminated: () => this.#lose(),
      });
    } catch (error) {
      if ((error as Error).name === 'VersionError') await this.#connect();
      else this.trouble = refused(error);
    }
  }

  /** The texts that open in this cell (home.ts), the oldest first. */
  async history(cell: string): Promise<Revision[]> {
    const workbench = workbenchOf(cell);
    const keys = new Set([cell, workbench ? lessonKey(workbench) : cell]);
    const stored = await Promise.all([...keys].map((key) => this.#storedAs(key)));
    return mergeHistories([], stored.flat().map(atHome)).filter((revision) => revision.cell === cell);
  }

  /** Whether the newest text that was saved in this cell now opens in another one. */
  async hasMoved(cell: string): Promise<boolean> {
    return homeOf(cell, (await this.#storedAs(cell)).at(-1)?.text) !== cell;
  }

  async #storedAs(cell: string): Promise<Revision[]> {
    const stored = await this.#load([], (database) =>
      committed(database.transaction('revisions'), ({ store }) =>
        store.getAll(IDBKeyRange.bound([cell], [cell, []])),
      ),
    );
    const unsaved = [...this.#unsaved.values()].filter((revision) => revision.cell === cell);
    return mergeHistories(stored, unsaved);
  }

  /** Resolves when it is written. Never rejects: what the browser refuses is kept while the page lives. */
  keep(revision: Revision): Promise<void> {
    this.#unsaved.set(keyOf(revision), revision);
    addToJournal(revision);
    return this.#save();
  }

  solve(solved: Solved): Promise<void> {
    this.#unsavedSolved.set(solved.cell, solved);
    return this.#save();
  }

  read(read: Read): Promise<void> {
    this.#unsavedRead.set(read.step, read);
    return this.#save();
  }

  /** Keeps the last run of a program. Losing one is no trouble, so a browser that refuses it isn't mentioned. */
  async keepRun(run: KeptRun): Promise<void> {
    await saveRun(run);
  }

  async lastRun(cell: string): Promise<KeptRun | undefined> {
    const run = (await savedRun(cell)) ?? (await this.#withOlderRuns((runs) => runs.get(cell)));
    return homeOf(cell, run?.code) === cell ? run : undefined;
  }

  async contents(): Promise<Contents> {
    const stored = await this.#load({ revisions: [], solved: [], read: [] }, async (database) => ({
      revisions: await committed(database.transaction('revisions'), ({ store }) => store.getAll()),
      solved: await committed(database.transaction('solved'), ({ store }) => store.getAll()),
      read: await committed(database.transaction('read'), ({ store }) => store.getAll()),
    }));
    return mergeContents(stored, {
      revisions: [...this.#unsaved.values()],
      solved: [...this.#unsavedSolved.values()],
      read: [...this.#unsavedRead.values()],
    });
  }

  /** Adds what is not there yet. */
  async merge(more: Contents): Promise<void> {
    const { revisions, solved, read } = mergeContents(await this.contents(), more);
    for (const revision of revisions) this.#unsaved.set(keyOf(revision), revision);
    for (const one of solved) this.#unsavedSolved.set(one.cell, one);
    for (const one of read) this.#unsavedRead.set(one.step, one);
    await this.#save();
  }

  async deleteAll(): Promise<void> {
    await this.#saving;
    this.#unsaved.clear();
    this.#unsavedSolved.clear();
    this.#unsavedRead.clear();
    await this.#write((revisions, solved, read) => [revisions.clear(), solved.clear(), read.clear()]);
    removeFromJournal(readJournal());
    await Promise.all([deleteRuns(), this.#withOlderRuns((runs) => runs.clear())]);
  }

  /** Only version 4 of the database has a store for runs. Without it, this resolves to undefined. */
  async #withOlderRuns<T>(
    use: (runs: IDBPObjectStore<WorkSchema, ['runs'], 'runs', 'readwrite'>) => Promise<T>,
  ): Promise<T | undefined> {
    try {
      const transaction = this.#database?.transaction('runs', 'readwrite');
      return transaction && (await committed(transaction, ({ store }) => use(store)));
    } catch {
      return undefined;
    }
  }

  close(): void {
    this.#database?.close();
    this.#database = undefined;
  }

  #lose(): void {
    this.close();
    this.trouble = 'The browser closed its storage, so your changes aren’t being saved. Reload this page.';
  }

  async #load<T>(nothing: T, read: (database: IDBPDatabase<WorkSchema>) => Promise<T>): Promise<T> {
    await this.#reconnected;
    if (!this.#database) return nothing;
    try {
      return await read(this.#database);
    } catch (error) {
      this.trouble = refused(error);
      return nothing;
    }
  }

  /** Writes what is unsaved. What comes while it is being written is written next, and no more often. */
  #save(): Promise<void> {
    this.#saving ??= Promise.resolve().then(async () => {
      this.#saving = undefined;
      this.#writing = this.#writing.then(() => this.#saveNow());
      await this.#writing;
    });
    return this.#saving;
  }

  async #saveNow(): Promise<void> {
    const revisions = [...this.#unsaved];
    const solved = [...this.#unsavedSolved];
    const read = [...this.#unsavedRead];
    const isWritten = await this.#write((revisionStore, solvedStore, readStore) => [
      ...revisions.map(([, revision]) => revisionStore.put(revision)),
      ...solved.map(([, one]) => solvedStore.put(one)),
      ...read.map(([, one]) => readStore.put(one)),
    ]);
    if (!isWritten) return;
    removeFromJournal(revisions.map(([, revision]) => revision));
    for (const [key, revision] of revisions)
      if (this.#unsaved.get(key) === revision) this.#unsaved.delete(key);
    for (const [key, one] of solved)
      if (this.#unsavedSolved.get(key) === one) this.#unsavedSolved.delete(key);
    for (const [key, one] of read) if (this.#unsavedRead.get(key) === one) this.#unsavedRead.delete(key);
  }

  /** Whether all of it was written. */
  async #write(
    write: (
      revisions: WritableStore<'revisions'>,
      solved: WritableStore<'solved'>,
      read: WritableStore<'read'>,
    ) => readonly Promise<unknown>[],
  ): Promise<boolean> {
    await this.#reconnected;
    if (!this.#database) return false;
    try {
      const transaction = this.#database.transaction(['revisions', 'solved', 'read'], 'readwrite');
      await committed(transaction, () =>
        Promise.all(
          write(
            transaction.objectStore('revisions'),
            transaction.objectStore('solved'),
            transaction.objectStore('read'),
          ),
        ),
      );
      this.trouble = undefined;
      return true;
    } catch (error) {
      this.trouble = refused(error);
      return false;
    }
  }
}

type WritableStore<Name extends 'revisions' | 'solved' | 'read'> = IDBPObjectStore<
  WorkSchema,
  ('revisions' | 'solved' | 'read')[],
  Name,
  'readwrite'
>;

export function mergeContents(a: Contents, b: Contents): Contents {
  return {
    revisions: mergeHistories(a.revisions, b.revisions),
    solved: firstOfEach([...a.solved, ...b.solved], ({ cell }) => cell),
    read: firstOfEach([...a.read, ...b.read], ({ step }) => step),
  };
}

/** Of what has the same key, the earliest. */
function firstOfEach<T extends { readonly at: number }>(all: readonly T[], keyOf: (one: T) => unknown): T[] {
  const first = new Map<unknown, T>();
  for (const one of all) {
    const known = first.get(keyOf(one));
    if (!known || one.at < known.at) first.set(keyOf(one), one);
  }
  return [...first.values()];
}

function refused(error: unknown): string {
  const { name = '' } = error as { name?: string };
  const [why, what] =
    name === 'QuotaExceededError'
      ? ['Your browser has no more room for this site', 'Save it as a file under Your work.']
      : [
          'Your browser doesn’t let this page save anything. It may be a private window',
          'Save it as a file under Your work.',
        ];
  return `${why}. Your changes are lost when you close this page. ${what}`;
}
