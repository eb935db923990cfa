/**
 * A draft is a text that the reader can edit, such as a card's program. Each change is saved, and earlier
 * versions stay in its history. Edits from other tabs are merged file by file (file-edits.ts).
 * A draft also tracks its origin: whether it contains someone else's code, such as from a shared link. That
 * code needs the reader's consent to run or to use the network.
 */
import { batch, type ReadonlySignal, signal } from '@preact/signals';
import { type FileVersion, filesByName, mergeFiles, withEdits } from './file-edits.ts';
import { FileOrigins, marksOf, savedOrigin, strictestOrigin } from './file-origins.ts';
import { readMarker } from './marker.ts';
import { afterRun, FROM_OUTSIDE, isForeign, type Origin, OWN } from './origin.ts';
import type { PageWork } from './page-work.ts';
import {
  compareRevisions,
  type FileEdits,
  mergeHistories,
  type Revision,
  type RevisionReason,
  revise,
  savedTextOf,
} from './revision.ts';

export interface DraftSource {
  /** The name that the text is saved under. */
  readonly key: string;
  /** The text before the reader's first change. */
  readonly original: string;
  /** All the texts that the book offers here, such as a solution. By default, that's only `original`. */
  readonly bookTexts?: readonly string[];
  /** Whether `original` may contain someone else's code. */
  readonly isFromOutside?: boolean | undefined;
  /** Whether each of several pages only shows some of the files. A link then only replaces them when the reader asks. */
  readonly isShared?: boolean | undefined;
}

/** A change that replaced a text, such as Reset, and that Undo can revert. */
export interface Replacement {
  readonly reason: RevisionReason;
  readonly before: string;
  readonly after: string;
  /** Whether the reader hasn't typed since. */
  readonly isNewest: boolean;
  /** Whether the change was made on this page since it loaded. */
  readonly isFromThisVisit: boolean;
}

export type DraftStorage = Pick<PageWork, 'history' | 'saveRevision' | 'tab'> &
  Partial<Pick<PageWork, 'saveError'>>;

/** What an editor without a History button says about `conflicts`. */
export const CONFLICT_MESSAGE =
  'You changed this text in two places, so we kept both versions. The other one is under “Your work”.';

/** The kinds of change that replace the whole text, and that the Undo button can revert. */
const undoableReasons: readonly RevisionReason[] = ['reset', 'solution', 'restored', 'link'];

export class Draft {
  readonly #source: DraftSource;
  readonly #origins: FileOrigins;
  readonly #text = signal('');
  readonly #origin = signal(OWN);
  readonly #history = signal<readonly Revision[]>([]);
  readonly #conflicts = signal<readonly FileVersion[]>([]);
  readonly #isOpening = signal(true);
  /** The versions that `conflicts` has listed. */
  readonly #reported = new Set<string>();
  #edits: FileEdits = {};
  #work: DraftStorage | undefined;
  #opening: Promise<void> | undefined;
  #isRevisionEnded = false;

  readonly text: ReadonlySignal<string> = this.#text;
  readonly origin: ReadonlySignal<Origin> = this.#origin;
  /** The saved texts, oldest first. */
  readonly history: ReadonlySignal<readonly Revision[]> = this.#history;
  /** The latest versions that were set aside, because their files were also changed elsewhere. */
  readonly conflicts: ReadonlySignal<readonly FileVersion[]> = this.#conflicts;
  /** Whether the draft is waiting for the reader's saved text, and takes no edit. */
  readonly isOpening: ReadonlySignal<boolean> = this.#isOpening;

  constructor(source: DraftSource) {
    const { original, bookTexts = [original], isFromOutside } = source;
    this.#source = source;
    this.#origins = new FileOrigins(source.key, isFromOutside ? [] : bookTexts);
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

  /** Whether the database couldn't be read or written. */
  get hasStorageError(): boolean {
    return this.#work?.saveError !== undefined;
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

  /** The last change other than typing, if Undo can revert it. */
  get replacement(): Replacement | undefined {
    const history = this.#history.value;
    const index = history.findLastIndex(({ reason }) => reason !== 'typed');
    const change = history[index];
    if (!change || !undoableReasons.includes(change.reason)) return undefined;
    // If the reader loaded several solutions or starter programs in a row, go back to before the first.
    const replaced = history
      .slice(0, index)
      .findLast(({ reason }) => reason !== 'solution' || change.reason !== 'solution');
    return {
      reason: change.reason,
      before: savedTextOf(replaced) ?? this.#source.original,
      after: savedTextOf(change) ?? this.#source.original,
      isNewest: index === history.length - 1,
      isFromThisVisit: change.tab === this.#work?.tab,
    };
  }

  /** Shows the saved text, and follows other tabs' edits from then on. */
  open(work: PageWork): Promise<void> {
    this.#opening ??= this.#open(work);
    return this.#opening;
  }

  #open(work: PageWork): Promise<void> {
    const { key } = this.#source;
    work.listen((message) => {
      if (message.type === 'revision')
        return message.revision.cell === key && this.#receive(message.revision);
      if (message.isDeleted) this.#history.value = [];
      void this.load(work);
    });
    // A tab that was asleep may have missed an edit.
    document.addEventListener('visibilitychange', () => document.hidden || void this.load(work));
    // A new reader can type at once. If the marker is wrong about that, the merge keeps both texts.
    if (!readMarker().texts.includes(key)) this.#isOpening.value = false;
    return this.load(work);
  }

  /** Loads the saved history once. Unlike `open`, it doesn't follow other tabs' edits. */
  async load(work: DraftStorage): Promise<void> {
    this.#work = work;
    const revisions = await work.history(this.#source.key);
    batch(() => {
      this.#merge(revisions, true);
      this.#isOpening.value = false;
    });
  }

  #receive(revision: Revision): void {
    const isEdit = Object.values(revision.edits ?? {}).some(({ at }) => at >= revision.began);
    // Don't answer a merge with a merge, or two tabs that know different revisions could go on forever.
    batch(() => this.#merge([revision], isEdit && !this.#isOpening.peek()));
  }

  /**
   * Shows a text and saves it, unless the draft is still opening. Edits to a workshop participant's submission
   * are shown but not saved.
   * @param from the origin of the text's new parts
   */
  write(text: string, reason: RevisionReason, from: Origin = OWN): void {
    if (this.#isOpening.peek()) return;
    const before = this.#origin.peek();
    if (before.kind === 'submission' || (this.isTryingLink && reason !== 'link'))
      return this.show(text, before);
    // A link's text is saved on its first edit. The reason `link` starts a new revision, which preserves the
    // reader's text.
    const why = before.kind === 'link' && reason === 'typed' ? 'link' : reason;
    batch(() => {
      this.#showFiles(text, strictestOrigin(before, from));
      const revision = this.#revise(text, why, this.#origin.peek(), this.#isRevisionEnded);
      this.#save(withEdits(revision, this.#edits, this.savedText ?? this.#source.original));
      this.#isRevisionEnded = false;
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

  #revise(text: string, reason: RevisionReason, origin: Origin, isNewestEnded: boolean): Revision {
    const change = { cell: this.#source.key, tab: this.#work?.tab ?? '', text, reason, ...marksOf(origin) };
    return revise(this.#history.peek().at(-1), change, Date.now(), isNewestEnded);
  }

  #saveThatItRan(): void {
    const origin = this.#origin.peek();
    const newest = this.#history.peek().at(-1);
    const hasRun = origin.kind === 'outside' && !origin.waitsForRun;
    if (hasRun && newest?.text === this.#text.peek() && newest.waitsForRun)
      this.#save({ ...newest, ...marksOf(origin), at: newest.at + 1 });
  }

  #save(revision: Revision): void {
    this.#history.value = mergeHistories(this.#history.peek(), [revision]);
    this.#edits = revision.edits ?? this.#edits;
    void this.#work?.saveRevision(revision);
  }

  /** Adds revisions from the database or from another tab, and shows the merged files. */
  #merge(revisions: readonly Revision[], savesResult: boolean): void {
    const before = this.#history.peek().at(-1);
    this.#history.value = mergeHistories(this.#history.peek(), revisions);
    for (const revision of revisions) this.#origins.remember(revision.text, savedOrigin(revision));
    const { text, edits, setAside } = mergeFiles(this.#history.peek());
    this.#edits = edits;
    if (text !== undefined) {
      this.#origins.remember(this.#text.peek(), this.#origin.peek());
      const merged = { ...this.#revise(text, 'typed', this.#origins.of(text, FROM_OUTSIDE), true), edits };
      if (savesResult) this.#save(merged);
      else this.#history.value = [...this.#history.peek(), merged];
    }
    const newest = this.#history.peek().at(-1);
    const isNew = newest && (!before || compareRevisions(newest, before) > 0);
    if (isNew && !isForeign(this.#origin.peek())) this.showSaved();
    this.#report(setAside);
  }

  /** Lists each version once: if this tab wrote it, or if the reader hasn't edited its file since. */
  #report(setAside: readonly FileVersion[]): void {
    const { key, original } = this.#source;
    const known = [original, this.savedText ?? original].map((text) => filesByName(key, text));
    const conflicts = setAside.filter(
      ({ name, at, tab, content }) =>
        !this.#reported.has(`${name} ${at}`) &&
        (tab === this.#work?.tab || at > (this.#edits[name]?.at ?? 0)) &&
        known.every((files) => files[name] !== content),
    );
    for (const { name, at } of conflicts) this.#reported.add(`${name} ${at}`);
    if (conflicts.length > 0) this.#conflicts.value = conflicts;
  }
}
