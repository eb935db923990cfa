import type { Files } from '../../../runtime/card-text.ts';
import type { LineSpan } from '../../base/code/spans.ts';

/**
 * What a cell needs of an editor. Monaco implements it for mouse and keyboard, CodeMirror for touch; both pass
 * tests/e2e/editor.spec.ts.
 */
export interface Editor {
  readonly value: string;
  /** Shows a file. If its text differs from the editor's, that's an undoable edit. */
  show(file: FileView): void;
  /** Passes the card's other TypeScript files, by name, to an editor that checks types. */
  setOtherTabs?(tabs: Files): void;
  focus(): void;
  /** If the editor has the focus, scrolls just enough to show the cursor. */
  revealCursor(position?: 'nearest' | 'center'): void;
  /** Puts the cursor on a line and column, both from 1, and shows it. */
  reveal(line: number, column: number): void;
  /** Selects the text between two offsets, and takes the focus. The cursor is at `head`. */
  select(anchor: number, head: number): void;
  /** Formats the text, as an undoable edit. */
  format(): Promise<void>;
  /** Opens the editor's search. */
  find(): void;
  dispose(): void;
}

/** A text, and everything that refers to its lines. They change together, so that no line number is stale. */
export interface FileView {
  readonly text: string;
  /** The editor hides all other lines, and keeps the cursor within these. By default, it shows all lines. */
  readonly inView?: LineRange;
  /** The values that the picture's controls edit. */
  readonly highlights?: readonly LineSpan[];
  /** Their lines get a mark that doesn't shift the layout. */
  readonly problems?: readonly EditorProblem[];
}

/** An inclusive range of 1-based line numbers. */
export type LineRange = readonly [first: number, last: number];

export type { LineSpan };

export interface EditorProblem {
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

export interface FileProblem extends EditorProblem {
  readonly file: string;
}

/** The target of Go to Definition. */
export interface Definition {
  /** The file's path in the program. */
  readonly path: string;
  readonly line: number;
}

export interface EditorOptions {
  readonly parent: HTMLElement;
  /** The file's path in the program, such as `plugin.ts` or `content/cells/small/store.ts`. */
  readonly file: string;
  readonly value: string;
  /** Supporting files that have no tab but can be imported, by path. */
  readonly beside?: Files | undefined;
  /** Accessible name. */
  readonly label: string;
  onChange(value: string): void;
  /** Called with the first type error in this file, or else in another tab. */
  onTypeProblem?(problem: FileProblem | undefined): void;
  /** Called when Go to Definition leads to another of the program's files. Only Monaco has that command. */
  readonly onDefinition?: ((definition: Definition) => void) | undefined;
  /** Called on a Run shortcut, such as Shift+Enter. */
  onRun(): void;
}

/** Options for a read-only diff of two texts. */
export interface DiffOptions {
  readonly parent: HTMLElement;
  /** The file's name, which determines the language. */
  readonly file?: string;
  readonly original: string;
  readonly modified: string;
  /** Accessible name. */
  readonly label: string;
}

export interface DiffView {
  dispose(): void;
}

/** What an editor's module exports. */
export interface EditorModule {
  createEditor(options: EditorOptions): Editor;
}

export interface DiffModule {
  createDiff(options: DiffOptions): DiffView;
}
