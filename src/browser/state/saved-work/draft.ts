/**
 * A draft is a text that the reader can edit, such as a card's program. Each change is saved, and earlier
 * versions stay in its history. If two browser tabs edit a draft, the later edit wins.
 * A draft also tracks its origin: whether it contains someone else's code, such as from a shared link. That
 * code needs the reader's consent to run or to use the network.
 */
import { batch, type ReadonlySignal, signal } from '@preact/signals';
import { withChangedFiles } from '../../../runtime/card-text.ts';
import { reportWrite } from '../../base/dom/unsaved-edits.ts';
import { combineEdits, withEditTimes } from './file-edits.ts';
import { FileOrigins, marksOf, savedOrigin, strictestOrigin } from './file-origins.ts';
import { afterRun, FROM_OUTSIDE, isForeign, type Origin, OWN } from './origin.ts';
import type { PageWork } from './page-work.ts';
import {
  compareRevisions,
  mergeHistories,
  type OriginMarks,
  type Revision,
  type RevisionReason,
  revise,
  savedTextOf,
} from './revision.ts';
import { isOneFile } from './text-keys.ts';

export interface DraftSource {
  /** The name that the text is saved under. */
  readonly key: string;
  /** The text before the reader's first change. */
  readonly original: string;
  /** All the texts that the book offers here, such as a solution. By default, that's only `original`. */
  readonly bookTexts?: readonly string[];
  /** Whether `original` may contain someone else's code. */
  readonly isFromOutside?: boolean | undefined;
  /**
   * Whether several pages edit the draft, and each only shows some of its files. Edits from two tabs then add
   * up, and a link only replaces the saved text when the reader asks.
   */
  readonly isShared?: boolean | undefined;
}

/** Another tab's edit, and this tab's edit that it replaced. */
interface Conflict {
  readonly ours: Revision;
  readonly theirs: Revision;
}

export type DraftStorage = Pick<PageWork, 'history' | 'saveRevision' | 'tab'> &
  Partial<Pick<PageWork, 'saveError'>>;

type Change = Pick<Revision, 'text' | 'reason'> & OriginMarks;

/** The kinds of change that replace the whole text, and that the Undo button can revert. */
const undoableReasons: readonly RevisionReason[] = ['reset', 'solution', 'restored', 'link'];

export class Draft {
  readonly #source: DraftSource;
  readonly #origins: FileOrigins;
  readonly #text = signal('');
  readonly #origin = signal(OWN);
  readonly #history = signal<readonly Revision[]>([]);
  readonly #conflict = signal<Conflict | undefined>(undefined);
  readonly #work = signal<DraftStorage | undefined>(undefined);
  /** The changes that were made before the database was open. */
  readonly #pendingChanges: Change[] = [];
  #opening: Promise<void> | undefined;
  #isRevisionEnded = false;

  readonly text: ReadonlySignal<string> = this.#text;
  readonly origin: ReadonlySignal<Origin> = this.#origin;
  /** The saved texts, oldest first. */
  readonly history: ReadonlySignal<readonly Revision[]> = this.#history;
  readonly conflict: ReadonlySignal<Conflict | undefined> = this.#conflict;

  constructor(source: DraftSource) {
    const { original, bookTexts = [original], isFromOutside } = source;
    this.#source = source;
    this.#origins = new FileOrigins(isFromOutside ? [] : bookTexts, isOneFile(source.key));
    this.#text.value = original;
    if (isFromOutside) this.#origin.value = afterRun(FROM_OUTSIDE);
    this.#origin.subscribe(() => this.#saveThatItRan());
  }

  /** Saves a text from another draft, along with its origin. */
  static async saveCopy(
    work: DraftStorage,
    source: DraftSource,
    { text, reason, origin }: Pick<Revision, 'text' | 'reason'> & { readonly origin: Origin },
  ): Promise<void> {
    const draft = new Draft(source);
    await draft.load(work);
    draft.rememberOrigin(text, origin);
    draft.write(text, reason, origin);
  }

  get isOpen(): boolean {
    return this.#work.value !== undefined;
  }

  /** Whether the database couldn't be read or written. */
  get hasStorageError(): boolean {
    return this.#work.peek()?.saveError !== undefined;
  }

  /** The reader's saved text, or undefined if they haven't changed the original or have reset it. */
  get savedText(): string | undefined {
    return savedTextOf(this.#history.value.at(-1));
  }

  /** Like `savedText`, but it skips the texts that have someone else's code. */
  get ownText(): string | undefined {
    return savedTextOf(this.#history.value.findLast(({ isFromOutside }) => !isFromOutside));
  }

  /** Whether a link's text hides the reader's shared draft. Only a write with the reason `link` saves it. */
  get isTryingLink(): boolean {
    return (
      this.#source.isShared === true && this.#origin.value.kind === 'link' && this.savedText !== undefined
    );
  }

  /** The reason for the last change, if the Undo button can revert that change. */
  get undoable(): RevisionReason | undefined {
    return undoableReasons.find((reason) => reason === this.#history.value.at(-1)?.reason);
  }

  /** Whether the last change was made on this page since it loaded. */
  get wasChangedOnThisVisit(): boolean {
    return this.isOpen && this.#history.value.at(-1)?.tab === this.#work.value?.tab;
  }

  /**
   * The text that Undo restores. If the reader loaded several solutions or starter programs in a row, it's
   * the text from before the first.
   */
  get replacedText(): string {
    const earlier = this.#history.value.slice(0, -1);
    const replaced = earlier.findLast(({ reason }) => reason !== 'solution' || this.undoable !== 'solution');
    return savedTextOf(replaced) ?? this.#source.original;
  }

  /** Shows the saved text, and follows other tabs' edits from then on. */
  open(work: PageWork): Promise<void> {
    this.#opening ??= this.#open(work);
    return this.#opening;
  }

  async #open(work: PageWork): Promise<void> {
    const { key } = this.#source;
    const loaded = this.load(work);
    work.listen(async (message) => {
      // A draft can only show a revision once it's open.
      if (!this.isOpen) await loaded;
      if (message.type === 'replaced') {
        this.#history.value = [];
        void this.load(work);
      } else if (message.revision.cell === key) this.#merge([message.revision]);
    });
    // A tab that was asleep may have missed an edit.
    document.addEventListener('visibilitychange', () => document.hidden || void this.load(work));
    await loaded;
  }

  /** Loads the saved history once. Unlike `open`, it doesn't follow other tabs' edits. */
  async load(work: DraftStorage): Promise<void> {
    const revisions = await work.history(this.#source.key);
    batch(() => {
      this.#work.value = work;
      this.#merge(revisions);
      const saved = this.#source.isShared ? this.savedText : undefined;
      for (const change of this.#pendingChanges.splice(0))
        if (saved === undefined) this.#save(change);
        else this.write(withChangedFiles(saved, this.#source.original, change.text), change.reason);
    });
  }

  /**
   * Shows a text and saves it. Edits to a workshop participant's submission are shown but not saved.
   * @param from the origin of the text's new parts
   */
  write(text: string, reason: RevisionReason, from: Origin = OWN): void {
    const before = this.#origin.peek();
    if (before.kind === 'submission' || (this.isTryingLink && reason !== 'link'))
      return this.show(text, before);
    // A link's text is saved on its first edit. The reason `link` starts a new revision, which preserves the
    // reader's text.
    const why = before.kind === 'link' && reason === 'typed' ? 'link' : reason;
    batch(() => {
      this.#showFiles(text, strictestOrigin(before, from));
      this.#save({ text, reason: why, ...marksOf(this.#origin.peek()) });
    });
  }

  /** Makes the next edit start a new revision, so that the current text stays in the history. */
  endRevision(): void {
    this.#isRevisionEnded = true;
  }

  /** Shows the text of a link or a submission, without saving it. */
  show(text: string, origin: Origin): void {
    this.#origins.remember(this.#text.peek(), this.#origin.peek());
    this.#set(text, origin);
  }

  /** Goes back from a link or a submission to the saved text, or else to the book's. */
  showSaved(): void {
    this.#showFiles(this.savedText ?? this.#source.original, FROM_OUTSIDE);
  }

  /** Lets the text run automatically from now on, even if it came from someone else. */
  allowRuns(): void {
    this.#origin.value = afterRun(this.#origin.peek());
  }

  /**
   * Lets the current text run in a WebContainer, which has network access. This permission is never saved.
   */
  allowNetwork(): void {
    this.#origin.value = { ...this.#origin.peek(), mayUseNetwork: true };
  }

  /** Returns the origin of a text. One that this draft has never held counts as someone else's. */
  originOf(text: string): Origin {
    return text === this.#text.peek() ? this.#origin.peek() : this.#origins.of(text, FROM_OUTSIDE);
  }

  /** Notes the origin of another draft's text, so that the text keeps its origin if it's copied here. */
  rememberOrigin(text: string, origin: Origin): void {
    this.#origins.remember(text, origin);
  }

  /**
   * Shows a text. Files that the draft has held before regain their origin, and the rest get `ofNewFiles`.
   */
  #showFiles(text: string, ofNewFiles: Origin): void {
    this.#origins.remember(this.#text.peek(), this.#origin.peek());
    this.#set(text, this.#origins.of(text, ofNewFiles));
  }

  #set(text: string, origin: Origin): void {
    batch(() => {
      if (JSON.stringify(origin) !== JSON.stringify(this.#origin.peek())) this.#origin.value = origin;
      this.#text.value = text;
    });
  }

  #save(change: Change): void {
    const work = this.#work.peek();
    if (!work) {
      this.#pendingChanges.push(change);
      return;
    }
    const newest = this.#history.peek().at(-1);
    const { key: cell, original, isShared } = this.#source;
    const revision = revise(newest, { ...change, cell, tab: work.tab }, Date.now(), this.#isRevisionEnded);
    this.#saveRevision(isShared ? withEditTimes(revision, newest, original) : revision);
    this.#isRevisionEnded = false;
  }

  #saveThatItRan(): void {
    const origin = this.#origin.peek();
    const newest = this.#history.peek().at(-1);
    const hasRun = origin.kind === 'outside' && !origin.waitsForRun;
    if (hasRun && newest?.text === this.#text.peek() && newest.waitsForRun)
      this.#saveRevision({ ...newest, ...marksOf(origin), at: newest.at + 1 });
  }

  #saveRevision(revision: Revision): void {
    const work = this.#work.peek();
    this.#history.value = mergeHistories(this.#history.peek(), [revision]);
    // All drafts report the same place, because a write that succeeds also saves the earlier revisions.
    void work?.saveRevision(revision).then(() => reportWrite('database', work.saveError && revision.text));
  }

  #addToHistory(revisions: readonly Revision[]): void {
    if (revisions.length === 0) return;
    this.#history.value = mergeHistories(this.#history.peek(), revisions);
    for (const revision of revisions) this.#origins.remember(revision.text, savedOrigin(revision));
  }

  /** Saves a revision with both tabs' edits, if one tab has saved without knowing the other's. */
  #saveCombinedEdits(): void {
    const [history, work] = [this.#history.peek(), this.#work.peek()];
    const combined = combineEdits(history);
    if (!combined || !work) return;
    this.#origins.remember(this.#text.peek(), this.#origin.peek());
    const marks = marksOf(this.#origins.of(combined.text, FROM_OUTSIDE));
    const change = { ...combined, ...marks, cell: this.#source.key, tab: work.tab, reason: 'typed' } as const;
    this.#saveRevision(revise(history.at(-1), change, Date.now(), true));
  }

  /** Adds revisions from the database or from another tab, and shows the newest. */
  #merge(revisions: readonly Revision[]): void {
    const before = this.#history.peek().at(-1);
    this.#addToHistory(revisions);
    this.#saveCombinedEdits();
    const newest = this.#history.peek().at(-1);
    if (!newest || (before && compareRevisions(newest, before) <= 0)) return;
    if (isForeign(this.#origin.peek()) || this.#pendingChanges.length > 0) return;
    this.showSaved();
    if (this.#source.isShared) return;
    if (before && before.tab === this.#work.peek()?.tab && before.text !== newest.text)
      this.#conflict.value = { ours: before, theirs: newest };
  }
}
