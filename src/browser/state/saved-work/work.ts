/**
 * Stores a reader's work in IndexedDB: each cell's history, solved exercises and read steps. If the browser
 * can't save, as in a private window or on a full disk, the work stays in memory and `saveError` is set.
 * A revision goes to the journal at once, so it can be saved before the database has opened.
 */

import { type ReadonlySignal, signal } from '@preact/signals';
import { type IDBPDatabase, type IDBPObjectStore, openDB } from 'idb';
import { reportWrite } from '../../base/dom/unsaved-edits.ts';
import { addToJournal, readJournal, removeFromJournal } from './journal.ts';
import { deleteRuns } from './last-runs.ts';
import { readMarker, writeMarker } from './marker.ts';
import { MIRROR_TAB, revisionsFrom } from './migration/leftovers.ts';
import { readMirrors, removeMirrors } from './migration/mirrors.ts';
import { readWithoutUpgrade, upgrade } from './migration/upgrade.ts';
import { mergeHistories, type Revision, revisionKeyOf } from './revision.ts';
import { runAndCommit } from './run-and-commit.ts';
import { DATABASE, type ReadStep, type SolvedExercise, VERSION, type WorkSchema } from './schema.ts';

/** All of a reader's work, as it's exported and imported. */
export interface WorkContents {
  readonly revisions: readonly Revision[];
  readonly solved: readonly SolvedExercise[];
  readonly read: readonly ReadStep[];
}

/** How long a page waits for the database. A frozen tab holds up an upgrade, and no event always says so. */
const WAIT_MS = 5000;
const WAITING_MESSAGE = 'Your saved work hasn’t opened yet. Close the book’s other tabs, and it will appear.';
const SLOW_MESSAGE = 'Your browser is slow to read your saved work. It will appear as soon as it has loaded.';
const NOT_UPGRADED_MESSAGE =
  'Couldn’t update your saved work for this version of the book. Free up some space, and the next page will try again.';
const OUTDATED_MESSAGE = 'A newer version of the book has opened your work, so this page can’t save to it.';
const CLOSED_MESSAGE = 'The browser closed its storage, so your changes aren’t being saved.';

export class Work {
  readonly #isLate = signal(false);
  /** Whether the page is going on with the journal, because the database hasn't answered in time. */
  readonly isLate: ReadonlySignal<boolean> = this.#isLate;
  readonly #opened: Promise<void>;
  #error: string | undefined;
  #database: IDBPDatabase<WorkSchema> | undefined;
  /** Changes that haven't been written to the database yet. */
  readonly #unsaved = new Map<string, Revision>();
  readonly #unsavedSolved = new Map<string, SolvedExercise>();
  readonly #unsavedRead = new Map<number, ReadStep>();
  /** Removes the imported leftovers from localStorage. It's called once the database has them. */
  #removeLeftovers: (() => void) | undefined;
  #saving: Promise<void> | undefined;
  #writing: Promise<void> = Promise.resolve();

  constructor() {
    this.#opened = this.#connect().then(() => this.#importLeftovers());
  }

  /** A message for the reader about why their work isn't being saved, or undefined if saving works. */
  get saveError(): string | undefined {
    if (!this.#isLate.peek()) return this.#error;
    return this.#database ? SLOW_MESSAGE : WAITING_MESSAGE;
  }

  /** Runs a task once the database has opened. If it's late, this resolves to undefined, and the task goes on. */
  #inTime<T>(task: () => Promise<T>): Promise<T | undefined> {
    const result = this.#opened.then(task);
    return new Promise((resolve) => {
      if (this.#isLate.peek()) return resolve(undefined);
      const timer = setTimeout(() => {
        this.#isLate.value = true;
        resolve(undefined);
      }, WAIT_MS);
      void result.then((value) => {
        clearTimeout(timer);
        this.#isLate.value = false;
        resolve(value);
      });
    });
  }

  /** Runs a write once the database has opened. A slow write isn't late, because the journal has its texts. */
  async #whenOpen(write: () => Promise<unknown>): Promise<void> {
    const written = this.#opened.then(write);
    if (await this.#inTime(async () => true)) await written;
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
          this.#handleLostDatabase(wanted === null ? CLOSED_MESSAGE : OUTDATED_MESSAGE),
        terminated: () => this.#handleLostDatabase(CLOSED_MESSAGE),
      });
      const finishUpgrade = await upgraded;
      this.#addUnsaved((await finishUpgrade?.()) ?? []);
    } catch (error) {
      this.#error = upgraded ? NOT_UPGRADED_MESSAGE : describeStorageError(error);
      if (upgraded) this.#addUnsaved(await readWithoutUpgrade());
    }
  }

  /** Imports the texts in localStorage. They stay there until a write to the database has committed. */
  async #importLeftovers(): Promise<void> {
    const [journal, mirrors] = [readJournal(), readMirrors()];
    if (journal.length + mirrors.length === 0) return this.#queueWrite();
    const stored = mergeHistories((await this.#readAll())?.revisions ?? [], [...this.#unsaved.values()]);
    const revisions = revisionsFrom({ journal, mirrors }, stored, this.#error === undefined);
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
    await this.#queueWrite();
  }

  #addUnsaved(revisions: readonly Revision[]): void {
    for (const revision of mergeHistories([...this.#unsaved.values()], revisions))
      this.#unsaved.set(revisionKeyOf(revision), revision);
  }

  /** The revisions that the database lacks, or may lack. */
  get #pendingRevisions(): Revision[] {
    const journal = this.#isLate.peek() ? readJournal() : [];
    return [...revisionsFrom({ journal, mirrors: [] }, [], false), ...this.#unsaved.values()];
  }

  /** Returns this cell's revisions, oldest first. */
  async history(cell: string): Promise<Revision[]> {
    const stored = await this.#inTime(() =>
      this.#read((database) =>
        runAndCommit(database.transaction('texts'), ({ store }) =>
          store.getAll(IDBKeyRange.bound([cell], [cell, []])),
        ),
      ),
    );
    return mergeHistories(
      stored ?? [],
      this.#pendingRevisions.filter((revision) => revision.cell === cell),
    );
  }

  /** Saves a revision. Never rejects: if the write fails, the revision stays in memory, and the page warns. */
  async saveRevision(revision: Revision): Promise<void> {
    this.#unsaved.set(revisionKeyOf(revision), revision);
    // Until the database has the revision, only the journal keeps it from being lost.
    if (!addToJournal(revision)) reportWrite('database', revision.text);
    await this.save();
    if (this.#error) reportWrite('database', revision.text);
  }

  markSolved(solved: SolvedExercise): Promise<void> {
    this.#unsavedSolved.set(solved.cell, solved);
    return this.save();
  }

  markRead(read: ReadStep): Promise<void> {
    this.#unsavedRead.set(read.step, read);
    return this.save();
  }

  async contents(): Promise<WorkContents> {
    const stored = await this.#inTime(() => this.#readAll());
    return mergeContents(stored ?? { revisions: [], solved: [], read: [] }, {
      revisions: this.#pendingRevisions,
      solved: [...this.#unsavedSolved.values()],
      read: [...this.#unsavedRead.values()],
    });
  }

  #readAll(): Promise<WorkContents | undefined> {
    return this.#read(async (database) => ({
      revisions: await runAndCommit(database.transaction('texts'), ({ store }) => store.getAll()),
      solved: await runAndCommit(database.transaction('solved'), ({ store }) => store.getAll()),
      read: await runAndCommit(database.transaction('read'), ({ store }) => store.getAll()),
    }));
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
    await this.save();
    this.#removeLeftovers = undefined;
    this.#unsaved.clear();
    this.#unsavedSolved.clear();
    this.#unsavedRead.clear();
    await this.#whenOpen(() => this.#write((...stores) => stores.map((store) => store.clear())));
    removeFromJournal(readJournal());
    removeMirrors();
    await deleteRuns();
  }

  close(): void {
    this.#database?.close();
    this.#database = undefined;
  }

  #handleLostDatabase(message: string): void {
    this.close();
    this.#error = message;
  }

  async #read<T>(read: (database: IDBPDatabase<WorkSchema>) => Promise<T>): Promise<T | undefined> {
    try {
      return this.#database && (await read(this.#database));
    } catch (error) {
      this.#error = describeStorageError(error);
      return undefined;
    }
  }

  /** Resolves when all earlier changes are written, or `saveError` says why not. */
  save(): Promise<void> {
    return this.#whenOpen(() => this.#queueWrite());
  }

  /** Queues a write of all unsaved changes. Calls in the same tick share one write, and writes never overlap. */
  #queueWrite(): Promise<void> {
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
    if (revisions.length + solved.length + read.length === 0 && !removeLeftovers) return;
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
    if (this.#unsaved.size === 0) reportWrite('database', undefined);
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
      this.#error = undefined;
      return true;
    } catch (error) {
      this.#error = describeStorageError(error);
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
