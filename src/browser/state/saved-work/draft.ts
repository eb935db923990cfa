/**
 * A draft is a text that the reader can edit, such as a card's program. Each change is saved, and earlier
 * versions stay in its history. The reader's own edits go through `write`, and everything else, such as Reset or a
 * handout, through `replace`, which `undo` takes back. Edits from other tabs are merged file by file (file-edits.ts).
 * A draft also tracks its origin: whether it contains someone else's code, such as from a shared link. That
 * code needs the reader's consent to run or to use the network.
 */
import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import { changedFiles, type FileVersion, filesByName, mergeFiles, withEdits } from './file-edits.ts';
import { FileOrigins, marksOf, savedOrigin, strictestOrigin } from './file-origins.ts';
import { readMarker } from './marker.ts';
import { afterRun, FROM_OUTSIDE, isForeign, type Origin, OWN } from './origin.ts';
import type { PageWork } from './page-work.ts';
import {
  filesEditedSince,
  type Replacement,
  type ReplacementName,
  readReplacement,
  reasonFor,
  withFilesFrom,
} from './replacement.ts';
import {
  compareRevisions,
  type FileEdits,
  isLargeDeletion,
  mergeHistories,
  type Revision,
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
  /**
   * If several pages share the draft: the files that this page doesn't show. A link then only replaces the files
   * when the reader asks.
   */
  readonly unusedFiles?: readonly string[] | undefined;
}

type Change = Pick<Revision, 'reason' | 'replacement'>;

export type DraftStorage = Pick<PageWork, 'history' | 'saveRevision' | 'tab'> &
  Partial<Pick<PageWork, 'saveError'>>;

/** What an editor without a History button says about `conflicts`. */
export const CONFLICT_MESSAGE =
  'You also changed this text somewhere else. Every version is under “Your work”.';

/** How long a replacement can be undone if the reader has edited its files since. After that, History has it. */
const UNDO_AFTER_EDIT_MS = 3_600_000;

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
  /** Whether the text comes from `show`. After “Delete all”, a text is unsaved, too, but mustn't come back. */
  #isOnlyShown = false;
  // These three are separate, so that a keystroke doesn't replay the history.
  readonly #replacedIndex = computed(() =>
    this.#history.value.findLastIndex(
      (each) => each.reason !== 'typed' && filesEditedSince(each, each.began).some((name) => this.uses(name)),
    ),
  );
  readonly #replacedAt = computed(() => this.#history.value[this.#replacedIndex.value]?.began);
  readonly #replacement = computed(() =>
    this.#replacedAt.value === undefined
      ? undefined
      : readReplacement(this.#history.peek(), this.#replacedIndex.value, this.#source.original),
  );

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

  /** Saves a text, such as one from another draft, on a page that doesn't show this draft. */
  static async saveCopy(
    work: DraftStorage,
    source: DraftSource,
    text: string,
    origin: Origin,
  ): Promise<void> {
    const draft = new Draft(source);
    await draft.load(work);
    draft.rememberOrigin(text, origin);
    draft.replace('update', text, origin);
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

  /** Whether a link's text hides the reader's shared draft. Only `saveShown` saves it. */
  get isTryingLink(): boolean {
    return !!this.#source.unusedFiles && this.#origin.value.kind === 'link' && this.savedText !== undefined;
  }

  /** The last replacement of this page's files, while Undo can take it back. */
  get replacement():
    | (Replacement & { readonly isEditedSince: boolean; readonly undone: string })
    | undefined {
    const replacement = this.#replacement.value;
    if (!replacement || isForeign(this.#origin.value)) return undefined;
    const { key } = this.#source;
    const { at, files, before, after } = replacement;
    const text = this.#text.value;
    const isEditedSince = changedFiles(key, after, text).some((name) => files.includes(name));
    const undone = withFilesFrom(key, text, before, files);
    if (undone === text || (isEditedSince && Date.now() - at > UNDO_AFTER_EDIT_MS)) return undefined;
    return { ...replacement, isEditedSince, undone };
  }

  get #savedOrOriginal(): string {
    return this.savedText ?? this.#source.original;
  }

  /** Whether this page shows or runs a file. */
  uses(file: string): boolean {
    return !this.#source.unusedFiles?.includes(file);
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
    // Every editor is covered here, so that the text from before a paste stays in the history.
    document.addEventListener('paste', () => this.endRevision(), true);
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
    const isEdit = filesEditedSince(revision, revision.began).length > 0;
    // Don't answer a merge with a merge, or two tabs that know different revisions could go on forever.
    batch(() => this.#merge([revision], isEdit && !this.#isOpening.peek()));
  }

  /**
   * Shows the reader's edit, and saves it. A draft that's still opening takes no edit. Edits of a workshop
   * participant's submission are shown but not saved.
   * @param from the origin of the text's new parts
   */
  write(text: string, from: Origin = OWN): void {
    const { key } = this.#source;
    const before = this.#text.peek();
    const [oldFiles, newFiles] = [filesByName(key, before), filesByName(key, text)];
    if (changedFiles(key, before, text).some((name) => isLargeDeletion(oldFiles[name], newFiles[name])))
      this.endRevision();
    batch(() => {
      if (this.#savesEdits) this.saveShown();
      this.#apply(text, { reason: 'typed' }, from);
    });
  }

  /**
   * Replaces the files that differ in `text`, in a revision of its own, which `undo` takes back.
   * @param name what the reader did, such as `reset`
   * @param from the origin of the new files
   */
  replace(name: ReplacementName, text: string, from: Origin = OWN): void {
    if (text === this.#savedOrOriginal && this.#savesEdits) return this.showSaved();
    this.#apply(text, { reason: reasonFor(name, text === this.#source.original), replacement: name }, from);
  }

  /** Takes back the last replacement. If that overwrites later edits, it's a replacement, too. */
  undo(): void {
    const { undone, isEditedSince } = this.replacement ?? {};
    if (undone === undefined) return;
    // The history knows the origin of each file that it has had, so any other one counts as someone else's.
    if (isEditedSince) this.replace('undo', undone, FROM_OUTSIDE);
    else this.#apply(undone, { reason: 'undone' }, FROM_OUTSIDE);
  }

  /** Replaces the saved text with the one that `show` has shown, if there's one. */
  saveShown(): void {
    const [text, origin] = [this.#text.peek(), this.#origin.peek()];
    if (!this.#isOnlyShown || text === this.#savedOrOriginal || origin.kind === 'submission') return;
    const name = origin.kind === 'link' ? 'link' : 'restore';
    this.#commit(text, { reason: reasonFor(name, false), replacement: name }, origin);
  }

  get #savesEdits(): boolean {
    return !this.#isOpening.peek() && this.#origin.peek().kind !== 'submission' && !this.isTryingLink;
  }

  #apply(text: string, change: Change, from: Origin): void {
    if (this.#savesEdits) this.#commit(text, change, from);
    else if (!this.#isOpening.peek()) this.show(text, this.#origin.peek());
  }

  #commit(text: string, change: Change, from: Origin): void {
    batch(() => {
      this.#showFiles(text, strictestOrigin(this.#origin.peek(), from));
      const revision = this.#revise(text, change, this.#origin.peek(), this.#isRevisionEnded);
      this.#save(withEdits(revision, this.#edits, this.#savedOrOriginal));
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
    this.#isOnlyShown = true;
    this.#set(text, origin);
  }

  /** Goes back from a link or a submission to the saved text, or else to the book's. */
  showSaved(): void {
    this.#showFiles(this.#savedOrOriginal, FROM_OUTSIDE);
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
    this.#isOnlyShown = false;
    this.#set(text, this.#origins.of(text, ofNewFiles));
  }

  #set(text: string, origin: Origin): void {
    batch(() => {
      if (JSON.stringify(origin) !== JSON.stringify(this.#origin.peek())) this.#origin.value = origin;
      this.#text.value = text;
    });
  }

  #revise(text: string, change: Change, origin: Origin, isNewestEnded: boolean): Revision {
    const next = { cell: this.#source.key, tab: this.#work?.tab ?? '', text, ...change, ...marksOf(origin) };
    return revise(this.#history.peek().at(-1), next, Date.now(), isNewestEnded);
  }

  #saveThatItRan(): void {
    const origin = this.#origin.peek();
    const newest = this.#history.peek().at(-1);
    const hasRun = !isForeign(origin) && !origin.waitsForRun;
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
      const merged = {
        ...this.#revise(text, { reason: 'typed' }, this.#origins.of(text, FROM_OUTSIDE), true),
        edits,
      };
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
    const known = [original, this.#savedOrOriginal].map((text) => filesByName(key, text));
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
