/**
 * Loads and saves the reader's cluster and exercise answers, for the "Your cluster" page and its download.
 */
import { signal } from '@preact/signals';
import { courseExercises, YOUR_CLUSTER } from '../../../explain/course.ts';
import { type Files, splitFiles } from '../../../runtime/card-text.ts';
import { hasStoragePerPage } from '../../base/dom/storage-per-page.ts';
import { CLUSTER_NOTES, type ClusterNotes, parseClusterNotes } from '../../state/saved-work/cluster-notes.ts';
import { Draft, type DraftStorage } from '../../state/saved-work/draft.ts';
import { savedOrigin, strictestOrigin } from '../../state/saved-work/file-origins.ts';
import { readMarker } from '../../state/saved-work/marker.ts';
import { type Origin, OWN } from '../../state/saved-work/origin.ts';
import type { PageWork } from '../../state/saved-work/page-work.ts';
import { loadPassedRevision } from '../../state/saved-work/passed-texts.ts';
import { mergeHistories, type Revision, revise } from '../../state/saved-work/revision.ts';
import { fileNameOf } from '../../widgets/cell/source.ts';
import { findAnswersToImport, type TabSources, withAnswers } from './answers.ts';
import { tabsIn, withTabs } from './cluster-text.ts';

export class ClusterWork {
  readonly #work: DraftStorage;
  readonly #original: string;
  readonly #saved = signal<{
    readonly passed: Files;
    /** Where each tab's answer came from, such as the reader or a link. */
    readonly origins: Readonly<Record<string, Origin>>;
    readonly cluster: readonly Revision[];
    readonly notes: readonly Revision[];
  }>({ passed: {}, origins: {}, cluster: [], notes: [] });

  /** @param original The book's unedited text for the card. */
  constructor(work: DraftStorage, original: string) {
    this.#work = work;
    this.#original = original;
  }

  get notes(): ClusterNotes {
    return parseClusterNotes(this.#saved.value.notes.at(-1)?.text);
  }

  get sources(): TabSources {
    return { book: tabsIn(this.#original), passed: this.#saved.value.passed, taken: this.notes.taken };
  }

  originOfAnswer(tab: string): Origin {
    return this.#saved.value.origins[tab] ?? OWN;
  }

  /** Returns the newest text in `history` that may run without the reader pressing Run first. */
  trustedTextIn(history: readonly Revision[]): string {
    return history.findLast(({ waitsForRun }) => !waitsForRun)?.text ?? this.#original;
  }

  /**
   * The saved cluster with new answers imported, leaving out code from elsewhere that the reader hasn't run
   * yet.
   */
  get trustedText(): string {
    const { cluster, passed } = this.#saved.value;
    const ran = Object.entries(passed).filter(([tab]) => !this.originOfAnswer(tab).waitsForRun);
    return withAnswers(this.trustedTextIn(cluster), { ...this.sources, passed: Object.fromEntries(ran) });
  }

  get hasWaitingCode(): boolean {
    return (
      this.trustedText !== withAnswers(this.#saved.value.cluster.at(-1)?.text ?? this.#original, this.sources)
    );
  }

  async load(): Promise<void> {
    const passed: Record<string, string> = {};
    const origins: Record<string, Origin> = {};
    for (const exercise of courseExercises) {
      const answer = await loadPassedRevision(this.#work, exercise);
      if (!answer) continue;
      passed[fileNameOf(exercise)] = splitFiles(answer.text).first;
      origins[fileNameOf(exercise)] = strictestOrigin(savedOrigin(answer));
    }
    const cluster = await this.#work.history(YOUR_CLUSTER.key);
    this.#saved.value = { passed, origins, cluster, notes: await this.#work.history(CLUSTER_NOTES) };
  }

  updateNotes(change: Partial<ClusterNotes>): void {
    const text = JSON.stringify({ ...this.notes, ...change });
    const saved = this.#saved.peek();
    const revision = revise(
      saved.notes.at(-1),
      { cell: CLUSTER_NOTES, tab: this.#work.tab, reason: 'typed', text, waitsForRun: false },
      Date.now(),
    );
    this.#saved.value = { ...saved, notes: mergeHistories(saved.notes, [revision]) };
    void this.#work.saveRevision(revision);
  }

  recordImportedAnswers(answers: Files): void {
    this.updateNotes({ taken: { ...this.notes.taken, ...answers } });
  }

  /**
   * Imports the reader's answer into a tab of the saved cluster, from a page that doesn't have the card. The
   * tab's old text stays in the card's history.
   */
  async importAnswer(tab: string): Promise<void> {
    const answer = { [tab]: this.sources.passed[tab] ?? '' };
    const text = withTabs(this.trustedText, answer);
    const ran = this.#saved.peek().cluster.findLast(({ waitsForRun }) => !waitsForRun);
    const taken = { ...findAnswersToImport(text, this.sources), ...answer };
    const origin = strictestOrigin(
      savedOrigin(ran),
      ...Object.keys(taken).map((each) => this.originOfAnswer(each)),
    );
    const source = { key: YOUR_CLUSTER.key, original: this.#original };
    await Draft.saveCopy(this.#work, source, withTabs(text, taken), origin);
    this.recordImportedAnswers(taken);
    await this.load();
  }
}

/**
 * Calls `read` whenever the saved work may have changed, such as in another browser tab or on another page.
 */
export function whenWorkChanges(work: PageWork, read: () => Promise<void>): void {
  work.listen(() => void read());
  addEventListener('pageshow', ({ persisted }) => persisted && void read());
  document.addEventListener('visibilitychange', () => document.hidden || void read());
}

/**
 * Whether this page may be unable to read other pages' work, as in Firefox on `file:` URLs. A Firefox setting
 * turns that isolation off, so this is false if the page can see any saved texts.
 */
export const mayHaveIsolatedStorage = (): boolean => hasStoragePerPage() && readMarker().texts.length === 0;
