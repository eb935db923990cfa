/** Loads a card's editors when they're first needed. Each file gets its own, because YAML and TypeScript may need different ones. */

import { type ReadonlySignal, signal } from '@preact/signals';
import { loadForAction, preload } from '../../base/loading/load.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import type { Editor, FileProblem } from '../editor/editor.ts';
import type { EditedCell, EditorHandoff, EditorPane } from './editor-pane.tsx';
import type { CardStatus } from './notices.tsx';
import type { Runs } from './runs.ts';
import { fileNameOf } from './source.ts';

/** The part of a `Cell` that loading an editor needs. */
interface Host extends EditedCell {
  readonly store: PageStore;
  readonly runs: Runs;
  readonly status: ReadonlySignal<CardStatus | undefined>;
  showStatus(status: CardStatus | undefined): void;
  whenOpen(): Promise<void>;
}

/** Waits until the card has rendered. Preact renders in a microtask, so one task is enough. */
const waitForRender = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

export class Editors {
  readonly #pane = signal<EditorPane | undefined>(undefined);
  readonly #current = signal<Editor | undefined>(undefined);
  readonly #typeProblem = signal<FileProblem | undefined>(undefined);

  /** The open file's editor, once it has loaded. The card draws the pane, which calls `attach`. */
  readonly pane: ReadonlySignal<EditorPane | undefined> = this.#pane;
  readonly current: ReadonlySignal<Editor | undefined> = this.#current;
  readonly typeProblem: ReadonlySignal<FileProblem | undefined> = this.#typeProblem;
  opening: EditorHandoff | undefined;
  /**
   * Resolves when the mouse button is released. The editor waits for this, so that it doesn't interrupt a
   * drag selection.
   */
  mouseReleased: Promise<void> | undefined;
  readonly #cell: Host;
  readonly #panes = new Map<string | undefined, EditorPane>();

  constructor(cell: Host) {
    this.#cell = cell;
    cell.tabs.open.subscribe((tab) => {
      this.opening = this.#current.value = undefined;
      this.#pane.value = this.#panes.get(tab);
    });
  }

  /** Opens and focuses the editor, optionally at a line. Returns undefined if it couldn't start. */
  async open(line?: number, column = 1, file = this.#cell.tabs.file): Promise<Editor | undefined> {
    const { tabs } = this.#cell;
    tabs.pick(fileNameOf(file));
    const [first, last] = tabs.inView.peek();
    if (line !== undefined && (line < first || line > last)) tabs.unfold();
    if (!this.current.peek()) await (this.pane.peek() ? waitForRender() : this.load());
    const editor = this.current.peek();
    editor?.focus();
    if (line !== undefined) editor?.reveal(line, column);
    return editor;
  }

  /**
   * Preloads the editor and the sandbox. Failures are ignored here, and reported when the reader opens the
   * editor.
   */
  preload(): void {
    void preload(
      () => this.#loadPane(),
      () => this.#cell.store.runtimes.warm(this.#cell.source.key),
    );
  }

  async #loadPane(): Promise<() => EditorPane> {
    const { editorKind, loadEditor } = await import('../editor/load-editor.ts');
    const [{ createEditor }, { createPane }] = await Promise.all([
      loadEditor(editorKind(this.#cell.tabs.language)),
      import('./editor-pane.tsx'),
    ]);
    return () => createPane(this.#cell, createEditor);
  }

  /** Loads the editor that the reader has chosen, and waits until the card has drawn it. */
  async load(): Promise<void> {
    const cell = this.#cell;
    cell.showStatus({ text: 'Loading the editor…', tone: 'running' });
    const tab = cell.tabs.open.peek();
    // A new editor takes the focus. If it's late and the reader has left the code, their next click opens it.
    const isTyping = (): boolean => document.activeElement === this.opening?.field;
    const [createPane] = await Promise.all([
      loadForAction('the editor', () => this.#loadPane(), isTyping),
      cell.whenOpen(),
    ]);
    await this.#waitForMouse();
    if (createPane && tab === cell.tabs.open.peek()) {
      this.#panes.get(tab)?.dispose();
      this.#panes.set(tab, (this.#pane.value = createPane()));
    }
    if (cell.status.peek()?.tone === 'running' && !cell.runs.running.peek()) cell.showStatus(undefined);
    await waitForRender();
  }

  /** Waits until the mouse button is up. A double click presses it again while the first release is awaited. */
  async #waitForMouse(): Promise<void> {
    const released = this.mouseReleased;
    await released;
    if (released !== this.mouseReleased) await this.#waitForMouse();
  }

  attach(editor: Editor): void {
    this.#current.value = editor;
  }

  showTypeProblem(problem: FileProblem | undefined): void {
    this.#typeProblem.value = problem;
  }

  /** Switches back from the editor to the static code. */
  detach(): void {
    this.#pane.value = this.#current.value = this.opening = undefined;
  }

  /** Disposes of all editors, including their undo history. */
  close(): void {
    this.detach();
    for (const pane of this.#panes.values()) pane.dispose();
    this.#panes.clear();
  }
}
