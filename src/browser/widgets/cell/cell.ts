/**
 * The model of one editable program. A cell connects the parts of a card: an edit is stored in `draft`, may
 * switch `tabs`, and starts one of the `runs`. `card.tsx` draws the cell, and pages customize it with
 * `extensions`.
 */

import { computed, type ReadonlySignal, signal } from '@preact/signals';
import { fileIn, withFile } from '../../../runtime/card-text.ts';
import type { Program } from '../../../runtime/protocol.ts';
import type { Places } from '../../pictures/close-ups/settings.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import type { Ticket } from '../../state/run/run-service.ts';
import { Draft } from '../../state/saved-work/draft.ts';
import type { Origin } from '../../state/saved-work/origin.ts';
import type { PageWork } from '../../state/saved-work/page-work.ts';
import type { RevisionReason } from '../../state/saved-work/revision.ts';
import type { EditorProblem, LineSpan } from '../editor/editor.ts';
import { Editors } from './editors.ts';
import { Extensions } from './extensions.ts';
import { loadScanner } from './load-scanner.ts';
import { type CardStatus, Notices } from './notices.tsx';
import { CardPlayback } from './playback.ts';
import { type RunOptions, Runs } from './runs.ts';
import { bookTexts, buildCardProgram, type CellSource, fileNameOf, firstFileOf } from './source.ts';
import { Tabs } from './tabs.ts';

/** Runs a cell's text, and resolves when its card shows the result. Rejects if we couldn't run it. */
export type CellRunner = (cell: Cell, options: RunOptions, ticket: Ticket) => Promise<void>;

interface CellOptions {
  readonly step?: number;
  /** An existing draft to use, for a page that needs the text before the card is created. */
  readonly draft?: Draft;
  /** Called after each edit, with the previous text. Opening saved work or a link isn't an edit. */
  readonly onEdit?: (cell: Cell, before: string) => void;
}

export class Cell {
  readonly #status = signal<CardStatus | undefined>(undefined);

  readonly source: CellSource;
  readonly store: PageStore;
  /** The step that the program belongs to, or 0. */
  readonly step: number;

  readonly draft: Draft;
  readonly tabs: Tabs;
  readonly editors: Editors;
  readonly runs: Runs;
  readonly playback = new CardPlayback();
  readonly notices = new Notices();
  readonly extensions = new Extensions();

  /** The current contents of all of the card's files, joined into one string (see card-text.ts). */
  readonly text: ReadonlySignal<string>;
  /** Where the text came from, such as the reader or a link, and what it's allowed to do. */
  readonly origin: ReadonlySignal<Origin>;
  readonly status: ReadonlySignal<CardStatus | undefined> = this.#status;
  /** The highlighted code in the open file. On a step, that's the values that the picture's controls edit. */
  readonly settings: ReadonlySignal<readonly LineSpan[]> = computed(
    () =>
      this.extensions.get('controls')?.spansIn(this.text.value, this.tabs.open.value) ??
      this.extensions.get('highlights')?.value ??
      [],
  );
  readonly #onEdit: CellOptions['onEdit'];
  /** The part that the notice `load` is about. */
  #missingPart: string | undefined;
  #savedWorkPromise: Promise<PageWork | undefined> | undefined;

  constructor(
    source: CellSource,
    store: PageStore,
    runner: CellRunner,
    { step = 0, draft, onEdit }: CellOptions = {},
  ) {
    this.source = source;
    this.store = store;
    this.step = step;
    this.draft =
      draft ??
      new Draft({ ...source, bookTexts: bookTexts(source), isShared: source.unusedFiles !== undefined });
    this.#onEdit = onEdit;
    this.text = this.draft.text;
    this.origin = this.draft.origin;
    this.tabs = new Tabs(source, this.text);
    this.runs = new Runs(this.draft, this.extensions, store, (options, ticket) =>
      runner(this, options, ticket),
    );
    this.editors = new Editors(this);
    // Close the Node.js notice for code that may not use the network. Its buttons would run that code in a
    // WebContainer.
    this.origin.subscribe(({ mayUseNetwork }) => mayUseNetwork || this.notices.show('node', undefined));
  }

  /** The locations in the code where the picture's controls write their values. */
  get places(): Places {
    return this.extensions.get('controls')?.places ?? {};
  }

  get program(): Program {
    return buildCardProgram(this.source, this.text.peek());
  }

  /** The last run's errors in the open file. An error goes away when the reader changes its line. */
  get errors(): readonly EditorProblem[] {
    const customErrors = this.extensions.get('errors');
    if (customErrors) return customErrors();
    const { outputs = [], problems = [], code = '', run } = this.runs.result.value ?? {};
    if (run === undefined) return [];
    const before = fileIn(code, this.tabs.open.value)?.split('\n');
    const now = this.tabs.openText.value.split('\n');
    const errors = outputs.flatMap((output) => (output.kind === 'error' ? [output.error] : []));
    return [...errors, ...problems].flatMap(
      ({ file = firstFileOf(this.source, code), line, column = 1, message }) => {
        const isHere = line !== undefined && fileNameOf(file) === fileNameOf(this.tabs.file);
        return isHere && before?.[line - 1] === now[line - 1] ? [{ line, column, message }] : [];
      },
    );
  }

  run(options: RunOptions = {}): Promise<void> {
    return this.runs.start(options);
  }

  /** Applies a typed edit to the open file immediately, even if the saved draft hasn't loaded yet. */
  applyTypedText(content: string): void {
    const text = withFile(this.text.peek(), this.tabs.open.peek(), content);
    this.#edit(this.extensions.get('amendEdit')?.(text) ?? text, 'typed');
    this.runs.followsPress = false;
    if (this.tabs.isRuleOpen) this.playback.revealCalls();
    void this.loadSavedDraft();
  }

  /**
   * Replaces the text, saves it, and schedules a debounced run. `from` is the origin of the added code, such
   * as a link.
   */
  async write(text: string, reason: RevisionReason, from?: Origin): Promise<void> {
    if (!this.draft.isOpen) await this.loadSavedDraft();
    this.#edit(text, reason, from);
  }

  /**
   * Like `write`, for a change that the reader didn't type. If the open file is unaffected, switches to a
   * file that changed.
   */
  async change(text: string, reason: RevisionReason, from?: Origin): Promise<void> {
    const before = this.text.peek();
    this.tabs.pickChanged(this.extensions.get('controls')?.withQuietSettings(before, text) ?? before, text);
    await this.write(text, reason, from);
  }

  #edit(text: string, reason: RevisionReason, from?: Origin): void {
    if (reason !== 'typed') this.tabs.pickRuleIfNewlyUsed(text);
    const before = this.text.peek();
    this.draft.write(text, reason, from);
    if (this.text.peek() === this.source.original) this.draft.allowRuns();
    this.runs.followsPress = true;
    this.runs.rerunAfterPause();
    this.#onEdit?.(this, before);
  }

  /**
   * Loads the reader's saved draft, and autosaves their edits from then on. Returns the page's saved work, or
   * undefined if loading failed.
   */
  async loadSavedDraft(): Promise<PageWork | undefined> {
    this.#savedWorkPromise ??= this.load('your saved program', async () => {
      const [{ openDraft }] = await Promise.all([
        import('./open-draft.ts'),
        // The tabs depend on which files the draft uses. Saving has to work without the scanner, though.
        this.source.filesInUse?.length && loadScanner().catch(console.warn),
      ]);
      const work = await openDraft(this.draft, this.source, this.notices);
      await this.extensions.get('readWork')?.(work);
      return work;
    });
    const work = await this.#savedWorkPromise;
    if (!work) this.#savedWorkPromise = undefined;
    return work;
  }

  showStatusText(words: string, tone: CardStatus['tone']): void {
    this.showStatus({ text: words, tone });
  }

  showStatus(status: CardStatus | undefined): void {
    this.#status.value = status;
  }

  /**
   * Switches to or from someone else's code, and clears the old code's result, notices and editors.
   * @param show puts the new text into the draft
   */
  swapText(show: () => void): void {
    this.runs.clear();
    this.store.end();
    this.notices.closeAll();
    show();
    this.showStatus(undefined);
    // Discard the editors, so that Undo can't bring back the previous text.
    this.editors.close();
    this.playback.setCalls([]);
  }

  /** Lazy-loads a module. On failure, shows "Couldn't load <what>" on the card and returns undefined. */
  async load<Part>(what: string, load: () => Promise<Part>): Promise<Part | undefined> {
    try {
      const part = await load();
      if (what === this.#missingPart) this.notices.show('load', undefined);
      return part;
    } catch (error) {
      console.warn(error);
      this.#missingPart = what;
      const advice =
        globalThis.location?.protocol === 'file:'
          ? 'It needs a server. Run node serve.mjs in the workshop pack.'
          : 'Check your connection and reload.';
      const words = `Couldn't load ${what}. ${advice}`;
      this.notices.show('load', { tone: 'warning', message: words });
      if (this.#status.peek()?.tone === 'running') this.showStatusText("Couldn't load", 'failed');
      return undefined;
    }
  }

  /** Like `load`, for a part that the reader hasn't asked for, and so can't ask for again. Waits until it loads. */
  loadWhenOnline<Part>(what: string, load: () => Promise<Part>): Promise<Part> {
    return this.store.service.download(async () => (await this.load(what, load)) ?? Promise.reject());
  }

  /** Like `loadSavedDraft`, but waits until the draft loads. */
  waitForSavedDraft(): Promise<PageWork> {
    return this.store.service.download(async () => (await this.loadSavedDraft()) ?? Promise.reject());
  }
}
