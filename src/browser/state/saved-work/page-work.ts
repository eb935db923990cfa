/**
 * Reads and writes the reader's work, and keeps the database, other tabs and the summary in localStorage
 * (marker.ts) in sync.
 */

import type { ReadonlySignal } from '@preact/signals';
import { readMarker } from './marker.ts';
import { rememberPort } from './other-port.ts';
import { requestPersistentStorage } from './persistence.ts';
import { saveUsedSolutions, updateMarker } from './progress.ts';
import type { Revision } from './revision.ts';
import { type SolvedExercise, VERSION } from './schema.ts';
import { Work, type WorkContents } from './work.ts';

type TabMessage =
  | { readonly type: 'revision'; readonly revision: Revision }
  | { readonly type: 'replaced'; readonly isDeleted?: boolean };

export class PageWork {
  /** Identifies this tab in the revisions that it writes. */
  readonly tab: string = randomId();
  readonly #work: Work;
  /** The name has the database's version, so that tabs only exchange revisions of the same shape. */
  readonly #channel = new BroadcastChannel(`one-pod.work.${VERSION}`);
  readonly #listeners = new Set<(message: TabMessage) => void>();

  constructor(work: Work) {
    this.#work = work;
    this.#channel.addEventListener('message', ({ data }: MessageEvent<TabMessage>) => {
      for (const listener of this.#listeners) listener(data);
    });
    work.isLate.subscribe((isLate) => {
      if (!isLate) for (const listener of this.#listeners) listener({ type: 'replaced' });
    });
  }

  /** Whether the page is going on with the journal, because the database hasn't answered in time. */
  get isLate(): ReadonlySignal<boolean> {
    return this.#work.isLate;
  }

  get saveError(): string | undefined {
    return this.#work.saveError;
  }

  history(cell: string): Promise<Revision[]> {
    return this.#work.history(cell);
  }

  /** Resolves when all earlier changes are written, or `saveError` says why not. */
  save(): Promise<void> {
    return this.#work.save();
  }

  async contents(): Promise<WorkContents> {
    const { solved, read } = await this.#work.contents();
    // Copy over any progress that's only in the marker, because a page closed before it wrote to the
    // database.
    const [marker, at] = [readMarker(), Date.now()];
    await this.saveProgress({
      solved: Object.entries(marker.solved)
        .filter(([cell]) => !solved.some((one) => one.cell === cell))
        .map(([cell, step]) => ({ cell, step, at })),
      read: marker.read
        .filter((step) => !read.some((one) => one.step === step))
        .map((step) => ({ step, at })),
    });
    return this.#work.contents();
  }

  async saveRevision(revision: Revision): Promise<void> {
    const message: TabMessage = { type: 'revision', revision };
    this.#channel.postMessage(message);
    const marker = readMarker();
    const isFirst = !marker.texts.includes(revision.cell);
    if (isFirst) updateMarker({ ...marker, texts: [...marker.texts, revision.cell] });
    rememberPort();
    void requestPersistentStorage();
    await this.#work.saveRevision(revision);
    // Another tab may have opened this draft when the marker changed, before the database had the revision.
    if (isFirst) this.#channel.postMessage(message);
  }

  async markSolved(solved: SolvedExercise): Promise<void> {
    const marker = readMarker();
    if (solved.cell in marker.solved) return;
    updateMarker({ ...marker, solved: { ...marker.solved, [solved.cell]: solved.step } });
    await this.#work.markSolved(solved);
  }

  /** Writes progress that's already in the marker to the database. */
  async saveProgress({
    solved = [],
    read = [],
  }: Partial<Pick<WorkContents, 'solved' | 'read'>>): Promise<void> {
    await Promise.all([
      ...solved.map((one) => this.#work.markSolved(one)),
      ...read.map((one) => this.#work.markRead(one)),
    ]);
  }

  async merge(more: WorkContents): Promise<void> {
    await this.#work.merge(more);
    void requestPersistentStorage();
    await this.#notifyReplaced();
  }

  async deleteAll(): Promise<void> {
    saveUsedSolutions([]);
    updateMarker({ texts: [], solved: {}, read: [] });
    await this.#work.deleteAll();
    await this.#notifyReplaced(true);
  }

  /** Listens to what other tabs write. Returns a function that stops listening. */
  listen(listener: (message: TabMessage) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async #notifyReplaced(isDeleted = false): Promise<void> {
    const { revisions, solved, read } = await this.contents();
    updateMarker({
      ...readMarker(),
      texts: [...new Set(revisions.map(({ cell }) => cell))],
      solved: Object.fromEntries(solved.map(({ cell, step }) => [cell, step])),
      read: [...read].sort((a, b) => a.at - b.at).map(({ step }) => step),
    });
    this.#channel.postMessage({ type: 'replaced', isDeleted } satisfies TabMessage);
  }
}

declare global {
  interface Document {
    work?: PageWork;
  }
}

/** Returns the page's single `PageWork`. The first call opens the database. */
export function pageWork(): PageWork {
  document.work ??= new PageWork(new Work());
  return document.work;
}

/** Returns 12 random hex digits. `crypto.randomUUID` isn't available over plain HTTP. */
const randomId = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(6)), (byte) => byte.toString(16).padStart(2, '0')).join(
    '',
  );
