/**
 * Puts an editor into a card, and keeps it in step with the cell's text and errors. While another tab is open, the
 * editor is only taken out of the page, so it keeps its undo history and its cursor.
 */

import { computed, effect, type ReadonlySignal, signal, untracked } from '@preact/signals';
import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { codeIn, type Files, isYaml } from '../../../runtime/card-text.ts';
import { scanCode } from '../../../runtime/scan-code.ts';
import type {
  Editor,
  EditorModule,
  EditorProblem,
  FileProblem,
  FileView,
  LineSpan,
} from '../editor/editor.ts';
import type { CardKind } from './kind.ts';
import type { Notices } from './notices.tsx';
import { type CellSource, canOpen, editedPath, fileNameOf, tabsOf } from './source.ts';
import type { Tabs } from './tabs.ts';
import { withTypeAdvice } from './type-advice.ts';

/**
 * The state handed to an editor once it has loaded: the file's text when the reader clicked, and the hidden
 * textarea that holds the selection meanwhile.
 */
export interface EditorHandoff {
  readonly text: string;
  readonly field: HTMLTextAreaElement;
}

/** The part of a `Cell` that an editor needs. */
export interface EditedCell {
  readonly source: CellSource;
  readonly kind: Pick<CardKind, 'openDefinition'>;
  readonly text: ReadonlySignal<string>;
  readonly tabs: Tabs;
  readonly notices: Notices;
  readonly editors: {
    readonly current: ReadonlySignal<Editor | undefined>;
    opening: EditorHandoff | undefined;
    attach(editor: Editor): void;
    detach(): void;
    showTypeProblem(problem: FileProblem | undefined): void;
  };
  readonly settings: ReadonlySignal<readonly LineSpan[]>;
  readonly errors: readonly EditorProblem[];
  applyTypedText(content: string): void;
  run(): Promise<void>;
}

/** One tab's editor. */
export interface EditorPane {
  readonly view: VNode;
  dispose(): void;
}

type CreateEditor = EditorModule['createEditor'];

export function createPane(cell: EditedCell, createEditor: CreateEditor): EditorPane {
  let fileEditor: FileEditor | undefined;
  // Read this before the static code is removed, which can make the page too short for its scroll position.
  let scrolledTo: ScrollToOptions | undefined = { left: scrollX, top: scrollY, behavior: 'instant' };
  const dispose = (): void => {
    fileEditor?.editor.dispose();
    fileEditor = undefined;
  };
  const show = (parent: HTMLElement): (() => void) | undefined => {
    try {
      // Recreate the editor if the file name changed, as when a YAML exercise's text is replaced by
      // TypeScript.
      if (fileEditor?.file !== cell.tabs.file) dispose();
      fileEditor ??= new FileEditor(cell, createEditor, parent);
      fileEditor.show(parent);
      cell.notices.show('editor', undefined);
      if (scrolledTo) scrollTo(scrolledTo);
      // CodeMirror estimates the height of lines that are out of view, which adds up in a built-in plugin.
      if (scrolledTo && cell.source.opens) fileEditor.editor.revealCursor('center');
      scrolledTo = undefined;
      return fileEditor.hide;
    } catch (error) {
      void fallBackToStaticCode(cell, parent.parentElement, error);
      fileEditor?.hide();
      dispose();
      return undefined;
    }
  };
  return { view: <PaneView key={cell.tabs.file} cell={cell} show={show} />, dispose };
}

/**
 * Falls back to the static code after an editor fails to start. Restores the focus before the next paint, so
 * that no keystroke is lost.
 */
async function fallBackToStaticCode(cell: EditedCell, holder: Element | null, error: unknown): Promise<void> {
  const before = cell.editors.opening?.field;
  cell.editors.detach();
  console.warn(error);
  cell.notices.show('editor', {
    tone: 'warning',
    message: 'Couldn’t start the editor. You can still type here.',
  });
  // Preact draws the static code in a microtask.
  await Promise.resolve();
  const field = holder?.querySelector('textarea');
  field?.focus({ preventScroll: true });
  if (before) field?.setSelectionRange(before.selectionStart, before.selectionEnd, before.selectionDirection);
}

function PaneView({
  cell,
  show,
}: {
  readonly cell: EditedCell;
  show(parent: HTMLElement): (() => void) | undefined;
}): VNode {
  const parent = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => show(parent.current as HTMLElement), [show, cell.tabs.file]);
  return (
    <div
      ref={parent}
      class="editor"
      data-part="editor"
      onPasteCapture={(event) => pasteWholeProgram(event, cell)}
    />
  );
}

class FileEditor {
  readonly file: string;
  readonly editor: Editor;
  readonly #cell: EditedCell;
  readonly #element = document.createElement('div');
  readonly #typeProblem = signal<FileProblem | undefined>(undefined);
  readonly #stops: (() => void)[] = [];
  /** Whether the editor has an edit that the cell doesn't have yet. */
  readonly #isAhead = signal(false);
  #isNew = true;
  #isBeingSet = false;

  constructor(cell: EditedCell, createEditor: CreateEditor, parent: HTMLElement) {
    this.#cell = cell;
    this.file = cell.tabs.file;
    parent.append(this.#element);
    const { scrollX, scrollY } = window;
    this.editor = createEditor({
      parent: this.#element,
      file: editedPath(cell.source).replace(/[^/]*$/, fileNameOf(cell.tabs.file)),
      // Start with the text at the time of the click, so that anything typed while loading can be undone.
      value: cell.editors.opening?.text ?? cell.tabs.openText.peek(),
      beside: cell.source.beside,
      label: `Editor for ${cell.tabs.file}`,
      onChange: () => this.#isBeingSet || this.#sendEdit(),
      onTypeProblem: (problem) =>
        (this.#typeProblem.value = withTypeAdvice(problem, codeIn(cell.text.peek()))),
      onDefinition: cell.kind.openDefinition,
      onRun: () => void cell.run(),
    });
    scrollTo(scrollX, scrollY);
  }

  show(parent: HTMLElement): void {
    const [cell, { editor }] = [this.#cell, this];
    if (!this.#isNew) parent.append(this.#element);
    cell.editors.attach(editor);
    const problems = computed(() => cell.errors);
    this.#whileOpen(() => editor.setOtherTabs?.(this.#otherTabs(cell.text.value)));
    this.#whileOpen(() => {
      if (this.#isAhead.value) return;
      const { openText, inView } = cell.tabs;
      this.#show({
        text: openText.value,
        inView: inView.value,
        highlights: cell.settings.value,
        problems: problems.value,
      });
    });
    this.#stops.push(this.#typeProblem.subscribe((problem) => cell.editors.showTypeProblem(problem)));
    const scroller = this.#element.querySelector('.cm-scroller');
    if (scroller) scroller.scrollTop = cell.tabs.scrollTops.get(this.file) ?? 0;
    if (this.#isNew) this.#takeOverSelection();
    this.#isNew = false;
  }

  readonly hide = (): void => {
    for (const stop of this.#stops.splice(0)) stop();
    this.#cell.editors.showTypeProblem(undefined);
    this.#element.remove();
  };

  #show(file: FileView): void {
    this.#isBeingSet = true;
    try {
      untracked(() => this.editor.show(file));
    } finally {
      this.#isBeingSet = false;
    }
  }

  #sendEdit(): void {
    this.#isAhead.value = true;
    // Defer the update. It may change folds or highlights, and an editor can't be modified inside its own
    // change event.
    queueMicrotask(() => {
      try {
        this.#cell.applyTypedText(this.editor.value);
      } finally {
        this.#isAhead.value = false;
      }
    });
  }

  #otherTabs(text: string): Files {
    const { source } = this.#cell;
    const tabs = Object.entries(tabsOf(source, text)).filter(([name]) => canOpen(source, name));
    return Object.fromEntries(tabs.filter(([name]) => !isYaml(name) && name !== fileNameOf(this.file)));
  }

  /**
   * Runs an effect, but only while this file's tab is open. On a tab switch, the signals change before this editor
   * is hidden.
   */
  #whileOpen(update: () => void): void {
    this.#stops.push(effect(() => void (this.#cell.tabs.file === this.file && update())));
  }

  /**
   * Moves the focus and the selection from the static code to the editor synchronously, so that no keystroke
   * is lost.
   */
  #takeOverSelection(): void {
    const { opening } = this.#cell.editors;
    const { inView } = this.#cell.tabs;
    const { scrollX, scrollY } = window;
    const { selectionStart = 0, selectionEnd = 0, selectionDirection } = opening?.field ?? {};
    if (!opening) this.editor.reveal(inView.peek()[0], 1);
    else if (selectionDirection === 'backward') this.editor.select(selectionEnd, selectionStart);
    else this.editor.select(selectionStart, selectionEnd);
    this.#cell.editors.opening = undefined;
    scrollTo(scrollX, scrollY);
  }
}

/**
 * Replaces the entire file when a complete program is pasted into folded code. Select All skips the folded
 * lines, so the program would otherwise end up between them.
 */
function pasteWholeProgram(event: ClipboardEvent, cell: EditedCell): void {
  const text = event.clipboardData?.getData('text/plain') ?? '';
  const [first, last] = cell.tabs.inView.peek();
  const isFolded = last - first + 1 < cell.tabs.openText.peek().split('\n').length;
  if (!isFolded) return;
  const { bare, imports } = scanCode(text);
  const importsCluster = imports.some(({ start, at }) => /\bCluster\b/.test(bare.slice(start, at)));
  if (!importsCluster || !bare.includes('new Cluster(')) return;
  event.preventDefault();
  event.stopPropagation();
  // Collapse the selection, or the next keystroke would replace it.
  cell.editors.current.peek()?.reveal(first, 1);
  cell.applyTypedText(text.replace(/\r\n?/g, '\n').trim());
}
