/** The reader's saved cluster and their answers. "Your cluster" and the download both read them here. */
import { signal } from '@preact/signals';
import { courseExercises, YOUR_CLUSTER } from '../../../explain/course.ts';
import { type Files, splitFiles } from '../../../runtime/card-text.ts';
import { hasStoragePerPage } from '../../base/dom/storage-per-page.ts';
import { CLUSTER_NOTES, type ClusterNotes, readNotes } from '../../state/saved-work/cluster-notes.ts';
import { readMarker } from '../../state/saved-work/marker.ts';
import type { PageWork } from '../../state/saved-work/page-work.ts';
import { passedText } from '../../state/saved-work/passed-texts.ts';
import { type Revision, revise } from '../../state/saved-work/revision.ts';
import { fileNameOf } from '../../widgets/cell/source.ts';
import { answersToTake, type Sources, withAnswers } from './answers.ts';
import { tabsIn, withTabs } from './cluster-text.ts';

export class ClusterWork {
  readonly #work: Pick<PageWork, 'history' | 'keep' | 'tab'>;
  readonly #original: string;
  readonly #saved = signal<{
    readonly passed: Files;
    readonly cluster?: Revision | undefined;
    readonly notes?: Revision | undefined;
  }>({ passed: {} });

  /** @param original the book's text of the card */
  constructor(work: Pick<PageWork, 'history' | 'keep' | 'tab'>, original: string) {
    this.#work = work;
    this.#original = original;
  }

  get notes(): ClusterNotes {
    return readNotes(this.#saved.value.notes?.text);
  }

  get sources(): Sources {
    return { book: tabsIn(this.#original), passed: this.#saved.value.passed, taken: this.notes.taken };
  }

  /** What "Your cluster" opens on, unless that's a link's code that hasn't run. */
  get ownText(): string {
    const saved = this.notes.beforeLink ?? this.#saved.value.cluster?.text;
    return withAnswers(saved ?? this.#original, this.sources);
  }

  async read(): Promise<void> {
    const passed: Record<string, string> = {};
    for (const exercise of courseExercises) {
      const text = await passedText(this.#work, exercise);
      if (text !== undefined) passed[fileNameOf(exercise)] = splitFiles(text).first;
    }
    const cluster = (await this.#work.history(YOUR_CLUSTER.key)).at(-1);
    this.#saved.value = { passed, cluster, notes: (await this.#work.history(CLUSTER_NOTES)).at(-1) };
  }

  note(change: Partial<ClusterNotes>): void {
    const text = JSON.stringify({ ...this.notes, ...change });
    this.#keep('notes', { cell: CLUSTER_NOTES, reason: 'typed', text });
  }

  noteTaken(answers: Files): void {
    this.note({ taken: { ...this.notes.taken, ...answers } });
  }

  /** For a page without the card. The tab's old text stays in the card's history. */
  takeAnswer(tab: string): void {
    const answer = { [tab]: this.sources.passed[tab] ?? '' };
    const text = withTabs(this.ownText, answer);
    if (this.notes.beforeLink !== undefined) this.note({ beforeLink: text });
    else {
      this.#keep('cluster', { cell: YOUR_CLUSTER.key, reason: 'restored', text });
      this.noteTaken(answersToTake(text, this.sources));
    }
  }

  #keep(which: 'cluster' | 'notes', change: Pick<Revision, 'cell' | 'reason' | 'text'>): void {
    const saved = this.#saved.peek();
    const revision = revise(saved[which], { ...change, tab: this.#work.tab }, Date.now());
    this.#saved.value = { ...saved, [which]: revision };
    void this.#work.keep(revision);
  }
}

/** The reader may work in another tab, or go to another page and come back. */
export function whenWorkChanges(work: PageWork, read: () => Promise<void>): void {
  work.listen(() => void read());
  addEventListener('pageshow', ({ persisted }) => persisted && void read());
  document.addEventListener('visibilitychange', () => document.hidden || void read());
}

/** A setting can turn Firefox's storage per page off, and then this page knows of the texts that others have saved. */
export const mayLackOtherPages = (): boolean => hasStoragePerPage() && readMarker().texts.length === 0;
