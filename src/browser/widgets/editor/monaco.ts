/**
 * Monaco with the engine's types: hover, completion and errors in a cell come from the same declarations that the
 * cells are checked with. Loaded when a reader first edits.
 */
import './monaco-features.ts';
import './monaco-workers.ts';
import * as monaco from 'monaco-editor/editor.js';
import type { Editor, EditorOptions } from './editor.ts';
import { lettersOf } from './monaco-letters.ts';
import { Project } from './monaco-project.ts';
import { defineThemes, followTheme } from './monaco-themes.ts';
import { foldable } from './monaco-view.ts';
import { smallestEdit } from './smallest-edit.ts';

export { addEngineTypes } from './monaco-project.ts';

defineThemes();

export function createEditor(options: EditorOptions): Editor {
  // The icons' face is wanted when the first icon shows; there may be no network then.
  void document.fonts.load('16px codicon');
  const project = new Project(options);
  const { model } = project;
  const unfollowTheme = followTheme();
  const editor = monaco.editor.create(options.parent, {
    model,
    ariaLabel: `${options.label}. To leave it, press Escape and then Tab.`,
    // Chromium's own edit context leaves the text out of the accessibility tree. A text area doesn't.
    editContext: false,
    automaticLayout: true,
    minimap: { enabled: false },
    scrollBeyondLastLine: false,
    wordWrap: 'on',
    wrappingIndent: 'indent',
    folding: false,
    ...lettersOf(options.parent),
    tabSize: 2,
    detectIndentation: false,
    guides: { indentation: false },
    tabFocusMode: false,
    renderLineHighlight: 'none',
    showUnused: false, // It fades what is unused until it cannot be read.
    stickyScroll: { enabled: false },
    overviewRulerLanes: 0,
    scrollbar: {
      verticalScrollbarSize: 6,
      alwaysConsumeMouseWheel: false,
      ignoreHorizontalScrollbarInContentHeight: true,
    },
    fixedOverflowWidgets: true,
  });
  const settings = editor.createDecorationsCollection();

  const fit = (): void => {
    options.parent.style.blockSize = `${editor.getContentHeight()}px`;
  };
  editor.onDidContentSizeChange(fit);
  fit();
  model.onDidChangeContent(() => options.onChange(model.getValue()));
  // If the first click of a double click has loaded the editor, Monaco takes the second for a single one.
  // There's no `dblclick` event if Monaco colors the line while the button is down.
  editor.getDomNode()?.addEventListener('mouseup', ({ detail }) => {
    const [cursor, isEmpty] = [editor.getPosition(), editor.getSelection()?.isEmpty()];
    const word = detail === 2 && cursor && isEmpty && model.getWordAtPosition(cursor);
    if (word)
      editor.setSelection(
        new monaco.Range(cursor.lineNumber, word.startColumn, cursor.lineNumber, word.endColumn),
      );
  });
  // Actions, because a command belongs to whichever editor was made last.
  editor.addAction({
    id: 'one-pod.run',
    label: 'Run the program',
    keybindings: [monaco.KeyMod.Shift, monaco.KeyMod.CtrlCmd, monaco.KeyMod.WinCtrl].map(
      (modifier) => modifier | monaco.KeyCode.Enter,
    ),
    run: () => options.onRun(),
  });
  freeTabOnEscape(editor);
  closePopupsOnScroll(editor, options.parent);

  return {
    get value() {
      return model.getValue();
    },
    setValue(text) {
      const { from, to, insert } = smallestEdit(model.getValue(), text);
      const range = monaco.Range.fromPositions(model.getPositionAt(from), model.getPositionAt(to));
      editor.pushUndoStop();
      editor.executeEdits('one-pod', [{ range, text: insert }]);
      editor.pushUndoStop();
    },
    setOtherTabs: (tabs) => project.setOtherTabs(tabs),
    focus: () => editor.focus(),
    revealCursor() {
      const cursor = editor.getPosition();
      if (!cursor || !editor.hasTextFocus()) return;
      editor.layout();
      editor.revealPosition(cursor, monaco.editor.ScrollType.Immediate);
    },
    reveal(line, column) {
      editor.setPosition({ lineNumber: line, column });
      editor.revealLine(line);
      editor.focus();
    },
    select(anchor, head) {
      editor.setSelection(
        monaco.Selection.fromPositions(model.getPositionAt(anchor), model.getPositionAt(head)),
      );
      editor.revealPosition(model.getPositionAt(head));
      editor.focus();
    },
    mark(problems) {
      const markers = problems.map(({ line, column, message }) => ({
        severity: monaco.MarkerSeverity.Error,
        message,
        startLineNumber: line,
        startColumn: column,
        endLineNumber: line,
        endColumn: model.getLineMaxColumn(Math.min(line, model.getLineCount())),
      }));
      monaco.editor.setModelMarkers(model, 'one-pod', markers);
    },
    showOnly: foldable(editor, model),
    highlight: (spans) =>
      void settings.set(
        spans.map(({ line, from, to }) => ({
          range: new monaco.Range(line, from + 1, line, to + 1),
          options: { inlineClassName: 'setting' },
        })),
      ),
    async format() {
      await editor.getAction('editor.action.formatDocument')?.run();
    },
    find: () => editor.trigger('one-pod', 'actions.find', undefined),
    dispose() {
      unfollowTheme();
      editor.dispose();
      project.dispose();
    },
  };
}

/** Typing can nudge the page, which mustn't close a popup. */
const NUDGE_PX = 30;

/** Popups have a fixed place in the window, so they'd stay behind when the editor scrolls away. */
function closePopupsOnScroll(editor: monaco.editor.IStandaloneCodeEditor, parent: HTMLElement): void {
  const topOf = (): number => parent.getBoundingClientRect().top;
  let top = topOf();
  const close = (): void => {
    if (!editor.hasTextFocus() || Math.abs(topOf() - top) < NUDGE_PX) return;
    top = topOf();
    for (const command of ['hideSuggestWidget', 'closeParameterHints'])
      editor.trigger('one-pod', command, undefined);
  };
  editor.onDidChangeCursorPosition(() => (top = topOf()));
  document.addEventListener('scroll', close, true);
  editor.onDidDispose(() => document.removeEventListener('scroll', close, true));
}

/** Tab indents. Right after Escape, it moves the focus instead. */
function freeTabOnEscape(editor: monaco.editor.IStandaloneCodeEditor): void {
  const { Escape, Shift, Tab } = monaco.KeyCode;
  const indentAgain = (): void => editor.updateOptions({ tabFocusMode: false });
  editor.addAction({
    id: 'one-pod.free-tab',
    label: 'Let Tab leave the editor',
    keybindings: [Escape],
    keybindingContext:
      '!suggestWidgetVisible && !findWidgetVisible && !parameterHintsVisible && !renameInputVisible && !markersNavigationVisible && !referenceSearchVisible && !messageVisible',
    run: () => editor.updateOptions({ tabFocusMode: true }),
  });
  editor.onKeyDown(({ keyCode }) => [Escape, Shift, Tab].includes(keyCode) || indentAgain());
  editor.onMouseDown(indentAgain);
  editor.onDidBlurEditorText(indentAgain);
}
