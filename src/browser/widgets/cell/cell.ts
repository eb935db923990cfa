/**
 * The state of one program on the page: its text, its status and its last result. `card.tsx` draws it. It runs again
 * when the reader stops typing. Saving and the editor load when they're first needed.
 */

import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import type { CheckResult } from '../../../explain/exercise/checks.ts';
import type { Call } from '../../../explain/questions/calls.ts';
import { fileIn, isRule, isYaml, splitFiles, withFile } from '../../../runtime/card-text.ts';
import { parseCard } from '../../../runtime/parse-card.ts';
import type { CellRuntime, Output, Program } from '../../../runtime/protocol.ts';
import type { Places } from '../../pictures/close-ups/settings.ts';
import type { MarkedLine } from '../../state/change/output-changes.ts';
import type { Part, SentencePair } from '../../state/change/sentence.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import type { RunRequest, Trigger } from '../../state/run/run.ts';
import type { Reason } from '../../state/saved-work/revision.ts';
import type { Editor, FileProblem, LineRange, Problem, Span } from '../editor/editor.ts';
import type { CardControls } from './card-controls.ts';
import type { Opening, Pane } from './editor-pane.tsx';
import { Notices } from './notices.tsx';
import { afterRun, type Origin, OWN } from './origin.ts';
import type { SavedText } from './saved-text.ts';
import { type CellSource, fileNameOf, firstFileOf, linesInView, programWith } from './source.ts';

export interface Status {
  readonly words: string;
  readonly tone: 'running' | 'done' | 'solved' | 'failed';
}

export type { FileProblem };

export interface Result {
  /** The text that ran. */
  readonly code: string;
  readonly outputs: readonly Output[];
  /** The run's ID in the store. Undefined for a result from an earlier visit. */
  readonly run?: number;
  /** The reader pressed Run, as opposed to typing or using a control in the picture. */
  readonly wasAskedFor?: boolean;
  /** The bold sentence, if the book's authors wrote it: a suggested change's, or an exercise's. */
  readonly sentence?: readonly Part[] | undefined;
  /** The comparison with the book's run. It's the bold sentence if neither they nor the picture have one. */
  readonly comparison?: SentencePair | undefined;
  /** The output of a step's edited program, compared with the book's. */
  readonly lines?: readonly MarkedLine[] | undefined;
  /** What Kubernetes did after an error, or a hint. Code is in backquotes. */
  readonly advice?: string | undefined;
  /** Mistakes in the YAML files that didn't stop the program. */
  readonly problems?: readonly FileProblem[] | undefined;
  /** What else the reader should know, below the output. */
  readonly note?: string | undefined;
}

export interface RunOptions {
  /** By default, the reader pressed Run. */
  readonly trigger?: Trigger;
  /** The event of the book's run after which the reader's program takes over. */
  readonly from?: number;
  readonly timeoutMs?: number | undefined;
}

/** Runs a cell's text, and resolves when its card shows the result. */
export type Runner = (cell: Cell, options: RunOptions) => Promise<void>;

/** A pause this long means that the reader has finished a word. */
const PAUSE_MS = 250;
/** A run that takes less than `QUICK_RUN_MS` is over before the next key, so it needn't wait for the end of the word. */
const QUICK_PAUSE_MS = 80;
const QUICK_RUN_MS = 100;

/** Preact draws in a microtask, so one task later the card is up to date. */
const drawn = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

export class Cell {
  readonly source: CellSource;
  readonly store: PageStore;
  /** The step that the program belongs to, or 0. */
  readonly step: number;
  /** All of the card's files (card-text.ts). */
  readonly text = signal('');
  /** The name of the tab that was picked last. */
  readonly pickedTab = signal<string | undefined>(undefined);
  /** A step's close-up sets this when it has loaded. */
  readonly controls = signal<CardControls | undefined>(undefined);
  /** Where the picture's controls write their values. */
  readonly places: ReadonlySignal<Places | undefined> = computed(() => this.controls.value?.places ?? {});
  readonly origin = signal<Origin>(OWN);
  /** The longer time limit that the reader has asked for. It also applies to their next edits. */
  grantedMs: number | undefined;
  readonly isUnfolded = signal(false);
  /** Undefined is the book's seed. */
  readonly seed = signal<number | undefined>(undefined);
  readonly status = signal<Status | undefined>(undefined);
  readonly notices = new Notices();
  /** Stops the run that's under way. */
  readonly running = signal<AbortController | undefined>(undefined);
  /** How far a long run has got. */
  readonly progress = signal('');
  readonly result = signal<Result | undefined>(undefined);
  /** Where the result came from. */
  readonly ranIn = signal<CellRuntime['kind'] | undefined>(undefined);
  /** The last run couldn't start, so the result is from an earlier one. */
  readonly didNotStart = signal(false);
  /** The calls of the reader's functions in the last run that worked, and the text that made them. */
  readonly calls = signal<readonly Call[]>([]);
  readonly callsOf = signal('');
  /** The name of the Pod that the picture draws, such as `web-2`. */
  readonly drawnPod = signal<string | undefined>(undefined);
  /** The id of the call that the picture is playing. */
  readonly playingCall = signal<number | undefined>(undefined);
  /** For a step's program: the picture's last caption, once it has got there. */
  readonly ending = signal<ComponentChildren>(undefined);
  /** For a step's program: what the picture says about the run with this ID, if anything. */
  readonly answer = signal<(Partial<SentencePair> & { readonly run: number }) | undefined>(undefined);
  readonly typeProblem = signal<FileProblem | undefined>(undefined);
  readonly checks = signal<readonly CheckResult[]>([]);
  readonly isSolved = signal(false);
  /** Something that's open below the buttons, such as a shell. */
  readonly panel = signal<ComponentChildren>(undefined);
  readonly classButtons = signal<ComponentChildren>(undefined);
  readonly saved = signal<SavedText | undefined>(undefined);
  /** The open file's editor, once it has loaded. The card draws the pane, which sets `editor`. */
  readonly pane = signal<Pane | undefined>(undefined);
  readonly editor = signal<Editor | undefined>(undefined);
  /** The same for the last run, even after it has ended. The next run aborts it, to stop what still listens. */
  lastRun: AbortController | undefined;
  opening: Opening | undefined;
  /** Lets the page change another file along with what the reader types or pastes. */
  amendEdit = (text: string): string => text;
  /** Lets the page add to what runs. */
  amendRun?: (request: RunRequest) => Promise<RunRequest>;
  /** The page's handlers for pasted text and dropped files. If one returns true, the card ignores that input. */
  takeText?: (text: string) => boolean;
  takeFiles?: (files: readonly File[]) => Promise<boolean>;
  /** Resolves when the mouse button is up. Until then, the printed code stays. */
  released: Promise<void> | undefined;
  /** How far each file is scrolled. */
  readonly scrollTops = new Map<string, number>();
  readonly #panes = new Map<string | undefined, Pane>();
  readonly #runner: Runner;
  #saving: Promise<SavedText | undefined> | undefined;
  #lastRunMs = Number.POSITIVE_INFINITY;
  #pause: ReturnType<typeof setTimeout> | undefined;

  /** The name of the open file, unless that's the first one. Older saved work may lack the picked file. */
  readonly tab: ReadonlySignal<string | undefined> = computed(() =>
    this.pickedTab.value === this.source.hiddenFile ||
    fileIn(this.text.value, this.pickedTab.value) === undefined
      ? undefined
      : this.pickedTab.value,
  );

  readonly openText: ReadonlySignal<string> = computed(() => fileIn(this.text.value, this.tab.value) ?? '');

  readonly inView: ReadonlySignal<LineRange> = computed(() =>
    this.isUnfolded.value || this.tab.value
      ? [1, this.openText.value.split('\n').length]
      : linesInView(this.source, this.text.value),
  );

  /** The values in the open file that are controls in the step's picture. */
  readonly settings: ReadonlySignal<readonly Span[]> = computed(
    () => this.controls.value?.spansIn(this.text.value, this.tab.value) ?? [],
  );

  /** A few words below a tab's name. */
  noteOn?(tab: string): string;
  /** For a card with several tasks: how its text did on the one that was checked last. */
  lastVerdict?(): Promise<{ readonly task: string; readonly verdict: string } | undefined>;

  constructor(source: CellSource, store: PageStore, runner: Runner, step = 0) {
    this.#runner = runner;
    this.source = source;
    this.store = store;
    this.step = step;
    this.text.value = source.original;
    this.pickedTab.value = source.tab;
    if (source.isFromOutside) this.origin.value = { kind: 'outside', waitsForRun: false };
    // That notice's buttons would start the new text in a WebContainer.
    this.origin.subscribe(({ mayUseNetwork }) => mayUseNetwork || this.notices.show('node', undefined));
    computed(() => this.#skipsRule(this.text.value)).subscribe((skips) => {
      if (skips) this.pickedTab.value = undefined;
    });
    // Each file gets an editor of its own, because YAML and TypeScript may need different ones.
    this.tab.subscribe((tab) => {
      this.opening = this.editor.value = undefined;
      this.pane.value = this.#panes.get(tab);
    });
    for (const [path, text] of Object.entries(programWith(source, source.original).files))
      store.runtimes.rememberTypes(text, source.types?.[path]);
  }

  /** A program that does without the rule's file, as older work does, opens in that file's place. */
  #skipsRule(text: string): boolean {
    const { tab = '' } = this.source;
    return isRule(tab) && !parseCard(text).used.includes(tab);
  }

  /** The file that the reader sees and edits. */
  get file(): string {
    return this.tab.value ?? firstFileOf(this.source, this.text.value);
  }

  /** What decides which editor the open file gets. */
  get edited(): { readonly yaml: boolean } {
    return { yaml: Boolean(this.source.yaml) || isYaml(this.file) };
  }

  /** With several tabs of TypeScript, a line's number isn't enough to find it. */
  get namesFiles(): boolean {
    return !Object.keys(splitFiles(this.text.value).others).every(isYaml);
  }

  /** Whether the picture's controls could have made this text from the book's. */
  hasOnlyOtherSettings(text = this.text.peek()): boolean {
    return this.controls.value?.couldMake(text, this.source.original) ?? text === this.source.original;
  }

  get program(): Program {
    return programWith(this.source, this.text.peek());
  }

  /** The last run's errors in this file. An error goes away when the reader changes its line. */
  get errors(): readonly Problem[] {
    const { outputs = [], problems = [], code = '', run } = this.result.value ?? {};
    if (run === undefined) return [];
    const [before, now] = [fileIn(code, this.tab.value)?.split('\n'), this.openText.value.split('\n')];
    const errors = outputs.flatMap((output) => (output.kind === 'error' ? [output.error] : []));
    return [...errors, ...problems].flatMap(
      ({ file = firstFileOf(this.source, code), line, column = 1, message }) => {
        const isHere = line !== undefined && fileNameOf(file) === fileNameOf(this.file);
        return isHere && before?.[line - 1] === now[line - 1] ? [{ line, column, message }] : [];
      },
    );
  }

  async run(options: RunOptions = {}): Promise<void> {
    this.cancelRerun();
    const { trigger = 'button', timeoutMs = this.grantedMs } = options;
    // The button for more time belongs to the last run, whose text may be gone.
    if (trigger === 'button' && !options.timeoutMs) this.allowRuns();
    if (this.origin.peek().waitsForRun) return;
    this.grantedMs = timeoutMs;
    const startedAt = performance.now();
    await this.#runner(this, options);
    const hasError = this.result.peek()?.outputs.some(({ kind }) => kind === 'error');
    // A run that was stopped or has failed says nothing about how long the program takes.
    if (!this.running.peek() && !hasError) this.#lastRunMs = performance.now() - startedAt;
  }

  /** From now on, the text may run by itself, even if it began as someone else's. */
  allowRuns(): void {
    this.origin.value = afterRun(this.origin.peek());
  }

  /** The reader has agreed that the code that's now on the card may run in a WebContainer. */
  allowNetwork(): void {
    this.origin.value = { ...this.origin.peek(), mayUseNetwork: true };
  }

  /** Shows a text without saving or running it. */
  show(text: string, origin: Origin): void {
    this.cancelRerun();
    this.saved.peek()?.origins.remember(this.text.peek(), this.origin.peek());
    batch(() => {
      this.origin.value = origin;
      this.text.value = text;
    });
  }

  /** Goes back from a link or a submission to the reader's saved text. */
  showSaved(): void {
    const saved = this.saved.peek();
    if (saved) saved.showSaved();
    else this.show(this.source.original, OWN);
  }

  cancelRerun(): void {
    clearTimeout(this.#pause);
  }

  protected get pauseMs(): number {
    return this.#lastRunMs < QUICK_RUN_MS ? QUICK_PAUSE_MS : PAUSE_MS;
  }

  protected rerunAfterPause(): void {
    this.cancelRerun();
    if (this.text.peek() === this.source.original) this.allowRuns();
    if (this.origin.peek().waitsForRun) return;
    this.#pause = setTimeout(() => void this.run({ trigger: 'typing' }), this.pauseMs);
  }

  say(words: string, tone: Status['tone']): void {
    this.status.value = { words, tone };
  }

  /** Loads a part of the site. If that fails, the card says so, and the result is undefined. */
  async load<Part>(what: string, load: () => Promise<Part>): Promise<Part | undefined> {
    try {
      return await load();
    } catch (error) {
      console.warn(error);
      const advice =
        globalThis.location?.protocol === 'file:'
          ? 'It needs a server. Run node serve.mjs in the workshop pack.'
          : 'Check your connection and reload.';
      const words = `Couldn't load ${what}. ${advice}`;
      this.notices.show('load', { tone: 'warning', words });
      this.say("Couldn't load", 'failed');
      return undefined;
    }
  }

  /** Shows the reader's saved text, and saves their edits from then on. */
  async keep(): Promise<SavedText | undefined> {
    this.#saving ??= this.load('your saved program', async () =>
      (await import('./saved-text.ts')).SavedText.open(this),
    );
    this.saved.value = await this.#saving;
    if (!this.saved.value) this.#saving = undefined;
    return this.saved.value;
  }

  /** Takes the open file's new text at once, even if saving hasn't loaded yet. */
  type(content: string): void {
    const text = this.amendEdit(withFile(this.text.peek(), this.tab.peek(), content));
    if (!this.saved.peek()) this.text.value = text;
    void this.write(text, 'typed');
  }

  /** Replaces the text, saves it, and runs it after a pause. `from` is where its new parts came from. */
  async write(text: string, reason: Reason, from?: Origin): Promise<void> {
    const saved = this.saved.peek() ?? (await this.keep());
    if (reason !== 'typed' && this.#skipsRule(this.text.peek()) && !this.#skipsRule(text))
      this.pickedTab.value = this.source.tab;
    if (saved && this.origin.peek().kind !== 'submission') saved.write(text, reason, from);
    else this.show(text, from && this.origin.peek().kind === 'own' ? from : this.origin.peek());
    this.rerunAfterPause();
  }

  /** Like `write`, for a change that the reader didn't type. If it leaves the open file alone, a changed file opens. */
  async change(text: string, reason: Reason, from?: Origin): Promise<void> {
    const tabs = [this.tab.peek(), ...Object.keys(splitFiles(text).others), undefined];
    const before = this.controls.peek()?.withQuietSettings(this.text.peek(), text) ?? this.text.peek();
    const changed = tabs.filter((tab) => fileIn(text, tab) !== fileIn(before, tab));
    if (changed.length > 0) this.pickedTab.value = changed[0];
    await this.write(text, reason, from);
  }

  /** What `reset` would do. Undefined if there's nothing to go back to. */
  get resetLabel(): string | undefined {
    const undoable = this.saved.value?.undoable;
    if (this.origin.value.kind === 'submission' || (!undoable && this.text.value === this.source.original))
      return undefined;
    return undoable === 'reset' ? 'Undo reset' : undoable ? 'Undo' : 'Reset';
  }

  /** Brings back the book's text, or undoes the last replacement. */
  async reset(): Promise<void> {
    const saved = await this.keep();
    if (saved?.undoable) {
      await this.write(saved.replacedText ?? this.source.original, 'undone');
      this.say('Your program is back', 'done');
    } else {
      await this.write(this.source.original, 'reset');
      this.say('Reset to the original', 'done');
    }
  }

  /** Opens the editor, at a line if there is one. Undefined if it couldn't be loaded. */
  async edit(line?: number, column = 1, file = this.file): Promise<Editor | undefined> {
    this.pickedTab.value = fileNameOf(file);
    const [first, last] = this.inView.peek();
    if (line !== undefined && (line < first || line > last)) this.isUnfolded.value = true;
    if (!this.editor.peek()) await (this.pane.peek() ? drawn() : this.loadEditor());
    const editor = this.editor.peek();
    editor?.focus();
    if (line !== undefined) editor?.reveal(line, column);
    return editor;
  }

  /** Fetches the editor and the parser. If that fails, the click that needs them says so. */
  warmEditor(): void {
    void Promise.allSettled([this.#loadPane(), this.store.runtimes.warmParser()]);
  }

  async #loadPane(): Promise<() => Pane> {
    const { editorKind, loadEditor } = await import('../editor/load-editor.ts');
    const [{ createEditor }, { createPane }] = await Promise.all([
      loadEditor(editorKind(this.edited)),
      import('./editor-pane.tsx'),
    ]);
    return () => createPane(this, createEditor);
  }

  /** Loads the editor that the reader has chosen, and waits until the card has drawn it. */
  async loadEditor(): Promise<void> {
    this.say('Loading the editor…', 'running');
    const [keeping, tab] = [this.keep(), this.tab.peek()];
    // Without a network both fail. The editor fails last, so the card names what the reader asked for.
    const createPane = await this.load('the editor', () => this.#loadPane().finally(() => keeping));
    if (!createPane) return;
    void this.store.runtimes.warmParser().catch(console.warn);
    await this.released;
    if (tab === this.tab.peek()) {
      this.#panes.get(tab)?.dispose();
      this.#panes.set(tab, (this.pane.value = createPane()));
    }
    if (this.status.peek()?.tone === 'running' && !this.running.peek()) this.status.value = undefined;
    await drawn();
  }

  /** Forgets the editors, along with what they could undo. */
  closeEditors(): void {
    this.pane.value = this.editor.value = undefined;
    for (const pane of this.#panes.values()) pane.dispose();
    this.#panes.clear();
  }
}
