/**
 * Stores a reader's work in IndexedDB: each cell's history, solved exercises and read steps. If the browser
 * can't save, as in a private window or on a full disk, the work stays in memory and `saveError` is set.
 */
import { type IDBPDatabase, type IDBPObjectStore, openDB } from 'idb';
import { lessonKey, workbenchOf } from '../../../explain/workbenches.ts';
import { addToJournal, readJournal, removeFromJournal } from './journal.ts';
import { deleteRuns, loadRun, saveRun } from './last-runs.ts';
import { owningCardOf, withOwningCard } from './owning-card.ts';
import { mergeHistories, type Revision, revisionKeyOf } from './revision.ts';
import { runAndCommit } from './run-and-commit.ts';
import {
  DATABASE,
  migrate,
  type ReadStep,
  type SavedRun,
  type SolvedExercise,
  VERSION,
  type WorkSchema,
} from './schema.ts';

/** All of a reader's work, as it's exported and imported. */
export interface WorkContents {
  readonly revisions: readonly Revision[];
  readonly solved: readonly SolvedExercise[];
  readonly read: readonly ReadStep[];
}

export class Work {
  /** A message for the reader about why their work isn't being saved, or undefined if saving works. */
  saveError: string | undefined;
  #database: IDBPDatabase<WorkSchema> | undefined;
  /** Changes that haven't been written to the database yet. */
  readonly #unsaved = new Map<string, Revision>();
  readonly #unsavedSolved = new Map<string, SolvedExercise>();
  readonly #unsavedRead = new Map<number, ReadStep>();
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

  /**
   * Opens the database. If a newer release has upgraded it, opens that version, which is safe because
   * migrations only add.
   */
  async #connect(version?: number): Promise<void> {
    try {
      this.#database = await openDB<WorkSchema>(DATABASE, version, {
        upgrade: (database, from, _to, transaction) => migrate(database, from, transaction),
        // Another tab wants to upgrade or delete the database, and waits until this one has closed it.
        blocking: (_current, wanted) => {
          this.close();
          if (wanted === null) this.#handleLostDatabase();
          else this.#reconnected = this.#connect();
        },
        terminated: () => this.#handleLostDatabase(),
      });
    } catch (error) {
      if ((error as Error).name === 'VersionError') await this.#connect();
      else this.saveError = describeStorageError(error);
    }
  }

  /**
   * Returns this cell's revisions, oldest first. Some may be stored under another key (see owning-card.ts).
   */
  async history(cell: string): Promise<Revision[]> {
    const workbench = workbenchOf(cell);
    const keys = new Set([cell, workbench ? lessonKey(workbench) : cell]);
    const stored = await Promise.all([...keys].map((key) => this.#loadRevisions(key)));
    return mergeHistories([], stored.flat().map(withOwningCard)).filter((revision) => revision.cell === cell);
  }

  /**
   * Whether the newest text saved under this step's key opens on its workbench instead (see owning-card.ts).
   */
  async hasMoved(cell: string): Promise<boolean> {
    return owningCardOf(cell, (await this.#loadRevisions(cell)).at(-1)?.text) !== cell;
  }

  async #loadRevisions(cell: string): Promise<Revision[]> {
    const stored = await this.#load([], (database) =>
      runAndCommit(database.transaction('revisions'), ({ store }) =>
        store.getAll(IDBKeyRange.bound([cell], [cell, []])),
      ),
    );
    const unsaved = [...this.#unsaved.values()].filter((revision) => revision.cell === cell);
    return mergeHistories(stored, unsaved);
  }

  /** Saves a revision. Never rejects: if the write fails, the revision stays in memory. */
  saveRevision(revision: Revision): Promise<void> {
    this.#unsaved.set(revisionKeyOf(revision), revision);
    addToJournal(revision);
    return this.#save();
  }

  markSolved(solved: SolvedExercise): Promise<void> {
    this.#unsavedSolved.set(solved.cell, solved);
    return this.#save();
  }

  markRead(read: ReadStep): Promise<void> {
    this.#unsavedRead.set(read.step, read);
    return this.#save();
  }

  /** Saves a program's last run. Errors are ignored, because the run can be repeated. */
  async saveRun(run: SavedRun): Promise<void> {
    await saveRun(run);
  }

  async lastRun(cell: string): Promise<SavedRun | undefined> {
    const run = (await loadRun(cell)) ?? (await this.#withOlderRuns((runs) => runs.get(cell)));
    return owningCardOf(cell, run?.code) === cell ? run : undefined;
  }

  async contents(): Promise<WorkContents> {
    const stored = await this.#load({ revisions: [], solved: [], read: [] }, async (database) => ({
      revisions: await runAndCommit(database.transaction('revisions'), ({ store }) => store.getAll()),
      solved: await runAndCommit(database.transaction('solved'), ({ store }) => store.getAll()),
      read: await runAndCommit(database.transaction('read'), ({ store }) => store.getAll()),
    }));
    return mergeContents(stored, {
      revisions: [...this.#unsaved.values()],
      solved: [...this.#unsavedSolved.values()],
      read: [...this.#unsavedRead.values()],
    });
  }

  /** Merges `more` into the saved work. */
  async merge(more: WorkContents): Promise<void> {
    const { revisions, solved, read } = mergeContents(await this.contents(), more);
    for (const revision of revisions) this.#unsaved.set(revisionKeyOf(revision), revision);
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

  /** Calls `use` with the legacy `runs` store, which only version 4 has. Otherwise resolves to undefined. */
  async #withOlderRuns<T>(
    use: (runs: IDBPObjectStore<WorkSchema, ['runs'], 'runs', 'readwrite'>) => Promise<T>,
  ): Promise<T | undefined> {
    try {
      const transaction = this.#database?.transaction('runs', 'readwrite');
      return transaction && (await runAndCommit(transaction, ({ store }) => use(store)));
    } catch {
      return undefined;
    }
  }

  close(): void {
    this.#database?.close();
    this.#database = undefined;
  }

  #handleLostDatabase(): void {
    this.close();
    this.saveError = 'The browser closed its storage, so your changes aren’t being saved. Reload this page.';
  }

  async #load<T>(fallback: T, read: (database: IDBPDatabase<WorkSchema>) => Promise<T>): Promise<T> {
    await this.#reconnected;
    if (!this.#database) return fallback;
    try {
      return await read(this.#database);
    } catch (error) {
      this.saveError = describeStorageError(error);
      return fallback;
    }
  }

  /**
   * Queues a write of all unsaved changes. Calls in the same tick share one write, and writes never overlap.
   */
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

  /** Runs `write` in one transaction over all three stores, and returns whether it succeeded. */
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
      await runAndCommit(transaction, () =>
        Promise.all(
          write(
            transaction.objectStore('revisions'),
            transaction.objectStore('solved'),
            transaction.objectStore('read'),
          ),
        ),
      );
      this.saveError = undefined;
      return true;
    } catch (error) {
      this.saveError = describeStorageError(error);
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

export function mergeContents(a: WorkContents, b: WorkContents): WorkContents {
  return {
    revisions: mergeHistories(a.revisions, b.revisions),
    solved: firstOfEach([...a.solved, ...b.solved], ({ cell }) => cell),
    read: firstOfEach([...a.read, ...b.read], ({ step }) => step),
  };
}

/** Removes duplicates, keeping the earliest item for each key. */
function firstOfEach<T extends { readonly at: number }>(all: readonly T[], keyOf: (one: T) => unknown): T[] {
  const first = new Map<unknown, T>();
  for (const one of all) {
    const known = first.get(keyOf(one));
    if (!known || one.at < known.at) first.set(keyOf(one), one);
  }
  return [...first.values()];
}

function describeStorageError(error: unknown): string {
  const { name = '' } = error as { name?: string };
  return name === 'QuotaExceededError'
    ? 'Your browser has no more room for this site. Free up some space, or use another browser.'
    : 'Your browser doesn’t let this page save anything. Allow site data, or use another browser.';
}
