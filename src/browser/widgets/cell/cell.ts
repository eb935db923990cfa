/**
 * The model of one editable program. A cell connects the parts of a card: an edit is stored in `draft`, and may
 * switch `tabs`. The `runs` follow the draft. Its `kind` says how it differs from a plain program's card.
 */

import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { VNode } from 'preact';
import { fileIn, withFile } from '../../../runtime/card-text.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { load } from '../../base/loading/load.ts';
import type { Places } from '../../pictures/close-ups/settings.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import type { ProgramState } from '../../state/run/program-state.ts';
import type { Ticket } from '../../state/run/run-service.ts';
import { Draft } from '../../state/saved-work/draft.ts';
import type { Origin } from '../../state/saved-work/origin.ts';
import { pageWork } from '../../state/saved-work/page-work.ts';
import type { ReplacementName } from '../../state/saved-work/replacement.ts';
import type { EditorProblem, LineSpan } from '../editor/editor.ts';
import { CardTasks } from './card-tasks.ts';
import { watchDraft } from './draft-notices.ts';
import { Editors } from './editors.ts';
import type { CardKind } from './kind.ts';
import { loadScanner } from './load-scanner.ts';
import { type CardAction, type CardStatus, Notices } from './notices.tsx';
import { CardPlayback } from './playback.ts';
import { type RunOptions, Runs } from './runs.ts';
import { bookTexts, buildCardProgram, type CellSource, fileNameOf, firstFileOf } from './source.ts';
import { Tabs } from './tabs.ts';

/** Runs a cell's text, and resolves when its card shows the result. Rejects if we couldn't run it. */
export type CellRunner = (cell: Cell, options: RunOptions, ticket: Ticket) => Promise<void>;

interface CellOptions {
  readonly kind?: CardKind;
  readonly step?: number;
  /** An existing draft to use, for a page that needs the text before the card is created. */
  readonly draft?: Draft;
  /** Called after each edit, with the previous text. Opening saved work or a link isn't an edit. */
  readonly onEdit?: (cell: Cell, before: string) => void;
}

export class Cell {
  readonly #status = signal<CardStatus | undefined>(undefined);

  readonly source: CellSource;
  readonly kind: CardKind;
  readonly store: PageStore;
  /** The step that the program belongs to, or 0. */
  readonly step: number;

  readonly draft: Draft;
  readonly tabs: Tabs;
  readonly editors: Editors;
  readonly runs: Runs;
  readonly state: ProgramState;
  readonly tasks: CardTasks;
  readonly playback = new CardPlayback();
  readonly notices = new Notices();
  /** What a live class adds: its buttons, such as "Ask for help", and the ID of the task that it's working on. */
  readonly liveClass = signal<{ buttons: VNode; task?: ReadonlySignal<string | undefined> } | undefined>(
    undefined,
  );
  /** Set while the card is on a workshop's slide, which replaces the Reset button. */
  readonly slide = signal<{ findReset(): CardAction | undefined } | undefined>(undefined);

  /** The current contents of all of the card's files, joined into one string (see card-text.ts). */
  readonly text: ReadonlySignal<string>;
  /** Where the text came from, such as the reader or a link, and what it's allowed to do. */
  readonly origin: ReadonlySignal<Origin>;
  readonly status: ReadonlySignal<CardStatus | undefined> = computed(() =>
    this.#status.value?.isOfRun && this.origin.value.waitsForRun ? undefined : this.#status.value,
  );
  /** The highlighted code in the open file. On a step, that's the values that the picture's controls edit. */
  readonly settings: ReadonlySignal<readonly LineSpan[]> = computed(
    () =>
      this.playback.controls?.spansIn(this.text.value, this.tabs.open.value) ??
      this.playback.picture.value.highlights?.value ??
      [],
  );
  readonly #onEdit: CellOptions['onEdit'];
  #opened: Promise<void> | undefined;

  constructor(
    source: CellSource,
    store: PageStore,
    runner: CellRunner,
    { kind = {}, step = 0, draft, onEdit }: CellOptions = {},
  ) {
    this.source = source;
    this.kind = kind;
    this.store = store;
    this.step = step;
    this.draft = draft ?? new Draft({ ...source, bookTexts: bookTexts(source) });
    this.#onEdit = onEdit;
    this.text = this.draft.text;
    this.origin = this.draft.origin;
    this.tabs = new Tabs(source, this.text);
    this.runs = new Runs(source, this.draft, kind.reruns, store, (options, ticket) =>
      runner(this, options, ticket),
    );
    this.state = this.runs.state;
    this.tasks = new CardTasks(this);
    this.editors = new Editors(this);
    // Close the Node.js notice for code that may not use the network. Its buttons would run that code in a
    // WebContainer.
    this.origin.subscribe(({ mayUseNetwork }) => mayUseNetwork || this.notices.show('node', undefined));
    void this.draft.open(pageWork());
    watchDraft(this);
    // The tabs depend on which files an edited program uses.
    const needsScanner = computed(() => !!source.filesInUse?.length && this.text.value !== source.original);
    needsScanner.subscribe((isNeeded) => isNeeded && void load('the editor', loadScanner));
  }

  /** The locations in the code where the picture's controls write their values. */
  get places(): Places {
    return this.playback.controls?.places ?? {};
  }

  get program(): Program {
    return buildCardProgram(this.source, this.text.peek());
  }

  /** The last run's errors in the open file. An error goes away when the reader changes its line. */
  get errors(): readonly EditorProblem[] {
    if (this.kind.findErrors) return this.kind.findErrors();
    const { outputs = [], problems = [], code = '', run } = this.state.result.value ?? {};
    if (run === undefined) return [];
    const before = fileIn(code, this.tabs.open.value)?.split('\n');
    const now = this.tabs.openText.value.split('\n');
    const errors = outputs.flatMap((output) => (output.kind === 'error' ? [output.error] : []));
    return [...errors, ...problems].flatMap(
      ({ file = firstFileOf(this.source), line, column = 1, message }) => {
        const isHere = line !== undefined && fileNameOf(file) === fileNameOf(this.tabs.file);
        return isHere && before?.[line - 1] === now[line - 1] ? [{ line, column, message }] : [];
      },
    );
  }

  async run(options: RunOptions = {}): Promise<void> {
    if (this.draft.isOpening.peek()) await this.whenOpen();
    await this.runs.start(options);
  }

  /** Resolves when the reader's saved work has loaded, or the page has gone on without the database. */
  whenOpen(): Promise<void> {
    this.#opened ??= this.draft.open(pageWork()).then(() => this.kind.readWork?.(pageWork()));
    return this.#opened;
  }

  /** Warms up the engine with the book's program, unless the page has already run one. */
  async warmUp(): Promise<void> {
    await this.store.runner.warmUp(buildCardProgram(this.source, this.source.original));
  }

  applyTypedText(content: string): void {
    const text = withFile(this.text.peek(), this.tabs.open.peek(), content);
    this.write(this.playback.picture.peek().amendEdit?.(text) ?? text);
    this.runs.followsPress = false;
    if (this.tabs.isRuleOpen) this.playback.revealCalls();
  }

  /** Call this before a change that the reader doesn't type. If the open file is unaffected, opens one that changes. */
  openChangedFile(text: string): void {
    const before = this.text.peek();
    this.tabs.pickChanged(this.playback.controls?.withQuietSettings(before, text) ?? before, text);
  }

  /** Saves the reader's edit, as `Draft.write` does. */
  write(text: string, from?: Origin): void {
    this.#edit(() => this.draft.write(text, from));
  }

  /** Replaces files, as `Draft.replace` does. The card then offers Undo, and names the reader's replaced files. */
  replace(name: ReplacementName, text: string, from?: Origin): void {
    this.tabs.pickRuleIfNewlyUsed(text);
    this.#edit(() => this.draft.replace(name, text, from));
  }

  undo(): void {
    this.tabs.pickRuleIfNewlyUsed(this.draft.replacement?.undone ?? this.text.peek());
    this.#edit(() => this.draft.undo());
  }

  #edit(change: () => void): void {
    if (this.draft.isOpening.peek()) return;
    const before = this.text.peek();
    this.runs.followsPress = this.runs.wasUsedByReader = true;
    change();
    if (this.text.peek() === this.source.original) this.draft.allowRuns();
    this.#onEdit?.(this, before);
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
    this.playback.setCalls([], '');
  }
}
