/**
 * Stores a reader's work in IndexedDB: each cell's history, solved exercises and read steps. If the browser
 * can't save, as in a private window or on a full disk, the work stays in memory and `saveError` is set.
 */
import { type IDBPDatabase, type IDBPObjectStore, openDB } from 'idb';
import { addToJournal, readJournal, removeFromJournal } from './journal.ts';
import { deleteRuns, loadRun, saveRun } from './last-runs.ts';
import { readMarker, writeMarker } from './marker.ts';
import { MIRROR_TAB, revisionsFrom } from './migration/leftovers.ts';
import { readMirrors, removeMirrors } from './migration/mirrors.ts';
import { readWithoutUpgrade, upgrade } from './migration/upgrade.ts';
import { mergeHistories, type Revision, revisionKeyOf } from './revision.ts';
import { runAndCommit } from './run-and-commit.ts';
import {
  DATABASE,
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

/** How long a page waits for the database. A frozen tab holds up an upgrade, and no event always says so. */
const WAIT_MS = 5000;
export const WAITING_MESSAGE =
  'Your saved work hasn’t opened yet. Close the book’s other tabs, and it will appear.';
const NOT_UPGRADED_MESSAGE =
  'Couldn’t update your saved work for this version of the book. Free up some space, and reload this page.';
const OUTDATED_MESSAGE = 'A newer version of the book has opened your work. Reload this page.';

export class Work {
  /** A message for the reader about why their work isn't being saved, or undefined if saving works. */
  saveError: string | undefined;
  /** Set while the page goes on without the database. Resolves when the database has opened after all. */
  lateOpening: Promise<void> | undefined;
  #database: IDBPDatabase<WorkSchema> | undefined;
  /** Changes that haven't been written to the database yet. */
  readonly #unsaved = new Map<string, Revision>();
  readonly #unsavedSolved = new Map<string, SolvedExercise>();
  readonly #unsavedRead = new Map<number, ReadStep>();
  /** Removes the imported leftovers from localStorage. It's called once the database has them. */
  #removeLeftovers: (() => void) | undefined;
  #saving: Promise<void> | undefined;
  #writing: Promise<void> = Promise.resolve();

  static async open(): Promise<Work> {
    const work = new Work();
    const connected = work.#connect();
    const isLate = await new Promise<boolean>((resolve) => {
      const timer = setTimeout(resolve, WAIT_MS, true);
      void connected.then(() => resolve(false)).then(() => clearTimeout(timer));
    });
    if (isLate && !work.#database) work.saveError ??= WAITING_MESSAGE;
    await work.#importLeftovers();
    if (isLate)
      work.lateOpening = connected.then(async () => {
        await work.#importLeftovers();
        await work.save();
        work.lateOpening = undefined;
      });
    return work;
  }

  async #connect(): Promise<void> {
    let upgraded: ReturnType<typeof upgrade> | undefined;
    try {
      this.#database = await openDB<WorkSchema>(DATABASE, VERSION, {
        upgrade(_database, _from, _to, transaction) {
          upgraded = upgrade(transaction as never);
          // Without the abort, an exception would commit half of the upgrade. `openDB` reports the failure.
          upgraded.catch(() => transaction.abort()).catch(() => {});
          transaction.done.catch(() => {});
        },
        // Another tab wants to upgrade or delete the database, and waits until this one has closed it.
        blocking: (_current, wanted) =>
          this.#handleLostDatabase(wanted === null ? undefined : OUTDATED_MESSAGE),
        terminated: () => this.#handleLostDatabase(),
      });
      this.saveError = undefined;
      const finishUpgrade = await upgraded;
      for (const revision of (await finishUpgrade?.()) ?? []) await this.saveRevision(revision);
    } catch (error) {
      this.saveError = upgraded ? NOT_UPGRADED_MESSAGE : describeStorageError(error);
      if (upgraded) this.#addUnsaved(await readWithoutUpgrade());
    }
  }

  /** Imports the texts in localStorage. They stay there until a write to the database has committed. */
  async #importLeftovers(): Promise<void> {
    const [journal, mirrors] = [readJournal(), readMirrors()];
    if (journal.length + mirrors.length === 0) return;
    const { revisions: stored } = await this.contents();
    const revisions = revisionsFrom({ journal, mirrors }, stored, this.saveError === undefined);
    this.#addUnsaved(revisions);
    // If the write fails, the journal tells the next page that a mirror's text is older than later edits.
    for (const revision of revisions) if (revision.tab === MIRROR_TAB) addToJournal(revision);
    this.#removeLeftovers = () => {
      removeFromJournal(journal);
      if (JSON.stringify(readMirrors()) === JSON.stringify(mirrors)) removeMirrors();
      const marker = readMarker();
      const texts = new Set([...marker.texts, ...[...stored, ...revisions].map(({ cell }) => cell)]);
      writeMarker({ ...marker, texts: [...texts] });
    };
    await this.save();
  }

  #addUnsaved(revisions: readonly Revision[]): void {
    for (const revision of mergeHistories([...this.#unsaved.values()], revisions))
      this.#unsaved.set(revisionKeyOf(revision), revision);
  }

  /** Returns this cell's revisions, oldest first. */
  async history(cell: string): Promise<Revision[]> {
    const stored = await this.#load([], (database) =>
      runAndCommit(database.transaction('texts'), ({ store }) =>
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
    return this.save();
  }

  markSolved(solved: SolvedExercise): Promise<void> {
    this.#unsavedSolved.set(solved.cell, solved);
    return this.save();
  }

  markRead(read: ReadStep): Promise<void> {
    this.#unsavedRead.set(read.step, read);
    return this.save();
  }

  /** Saves a program's last run. Errors are ignored, because the run can be repeated. */
  async saveRun(run: SavedRun): Promise<void> {
    await saveRun(run);
  }

  lastRun(cell: string): Promise<SavedRun | undefined> {
    return loadRun(cell);
  }

  async contents(): Promise<WorkContents> {
    const stored = await this.#load({ revisions: [], solved: [], read: [] }, async (database) => ({
      revisions: await runAndCommit(database.transaction('texts'), ({ store }) => store.getAll()),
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
    this.#addUnsaved(revisions);
    for (const one of solved) this.#unsavedSolved.set(one.cell, one);
    for (const one of read) this.#unsavedRead.set(one.step, one);
    await this.save();
  }

  async deleteAll(): Promise<void> {
    await this.#saving;
    this.#removeLeftovers = undefined;
    this.#unsaved.clear();
    this.#unsavedSolved.clear();
    this.#unsavedRead.clear();
    await this.#write((revisions, solved, read) => [revisions.clear(), solved.clear(), read.clear()]);
    removeFromJournal(readJournal());
    removeMirrors();
    await deleteRuns();
  }

  close(): void {
    this.#database?.close();
    this.#database = undefined;
  }

  #handleLostDatabase(
    message = 'The browser closed its storage, so your changes aren’t being saved. Reload this page.',
  ): void {
    this.close();
    this.saveError = message;
  }

  async #load<T>(fallback: T, read: (database: IDBPDatabase<WorkSchema>) => Promise<T>): Promise<T> {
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
  save(): Promise<void> {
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
    const removeLeftovers = this.#removeLeftovers;
    const isWritten = await this.#write((revisionStore, solvedStore, readStore) => [
      ...revisions.map(([, revision]) => revisionStore.put(revision)),
      ...solved.map(([, one]) => solvedStore.put(one)),
      ...read.map(([, one]) => readStore.put(one)),
    ]);
    if (!isWritten) return;
    removeLeftovers?.();
    if (this.#removeLeftovers === removeLeftovers) this.#removeLeftovers = undefined;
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
      revisions: WritableStore<'texts'>,
      solved: WritableStore<'solved'>,
      read: WritableStore<'read'>,
    ) => readonly Promise<unknown>[],
  ): Promise<boolean> {
    if (!this.#database) return false;
    try {
      const transaction = this.#database.transaction(['texts', 'solved', 'read'], 'readwrite');
      await runAndCommit(transaction, () =>
        Promise.all(
          write(
            transaction.objectStore('texts'),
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

type WritableStore<Name extends 'texts' | 'solved' | 'read'> = IDBPObjectStore<
  WorkSchema,
  ('texts' | 'solved' | 'read')[],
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
  if (name === 'VersionError') return OUTDATED_MESSAGE;
  return name === 'QuotaExceededError'
    ? 'Your browser has no more room for this site. Free up some space, or use another browser.'
    : 'Your browser doesn’t let this page save anything. Allow site data, or use another browser.';
}
