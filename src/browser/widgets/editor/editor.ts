import type { Files } from '../../../runtime/card-text.ts';
import type { Span } from '../../base/code/spans.ts';

/**
 * What a cell needs of an editor. Monaco implements it for mouse and keyboard, CodeMirror for touch; both pass
 * tests/e2e/editor.spec.ts.
 */
export interface Editor {
  readonly value: string;
  /** Replaces the text; the editor's own undo takes it back. */
  setValue(text: string): void;
  /** Tells an editor that knows types about the card's other TypeScript tabs, by their names. */
  setOtherTabs?(tabs: Files): void;
  focus(): void;
  /** If the editor has the focus, scrolls just enough to show the cursor. */
  revealCursor(): void;
  /** Puts the cursor on a line and column, both from 1, and shows it. */
  reveal(line: number, column: number): void;
  /** Selects the text between two offsets, and takes the focus. The cursor is at `head`. */
  select(anchor: number, head: number): void;
  /** Marks the lines that have problems, without moving any. An empty list clears them. */
  mark(problems: readonly Problem[]): void;
  /** Hides the other lines, and keeps the cursor out of them. */
  showOnly(lines: LineRange): void;
  /** Colors the values that are also controls in the picture. */
  highlight(spans: readonly Span[]): void;
  /** Formats the text. Undo takes it back. */
  format(): Promise<void>;
  /** Opens the editor's search. */
  find(): void;
  dispose(): void;
}

/** Both count from 1, and both are included. */
export type LineRange = readonly [first: number, last: number];

export type { Span };

export interface Problem {
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

export interface FileProblem extends Problem {
  readonly file: string;
}

export interface EditorOptions {
  readonly parent: HTMLElement;
  /** Its path in the program, such as `plugin.ts` or `content/cells/small/store.ts`. */
  readonly file: string;
  readonly value: string;
  /** The files without a tab that it may import, by their paths. */
  readonly beside?: Files | undefined;
  /** Accessible name. */
  readonly label: string;
  onChange(value: string): void;
  /** The first thing that the types say is wrong, in this file or else in another tab. */
  onTypeProblem?(problem: FileProblem | undefined): void;
  /** Shift+Enter. */
  onRun(): void;
}

/** A read-only view of the differences between two texts. */
export interface DiffOptions {
  readonly parent: HTMLElement;
  /** Its name, which says what language it's in. */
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
