/**
 * Monaco with the engine's types: hover, completion and errors in a cell come from the same declarations that the
 * cells are checked with. Loaded when a reader first edits.
 */
import './monaco-features.ts';
import './monaco-workers.ts';
import * as monaco from 'monaco-editor/editor.js';
import type { Editor, EditorOptions } from './editor.ts';
import { fontOptionsOf } from './monaco-font.ts';
import { MonacoProject } from './monaco-project.ts';
import { defineThemes, followTheme } from './monaco-themes.ts';
import { setUpLineHiding } from './monaco-view.ts';
import { smallestEdit } from './smallest-edit.ts';

export { addEngineTypes } from './monaco-project.ts';

defineThemes();

export function createEditor(options: EditorOptions): Editor {
  // Preload the icon font, because the reader may be offline by the time the first icon appears.
  void document.fonts.load('16px codicon');
  const project = new MonacoProject(options);
  const { model } = project;
  const unfollowTheme = followTheme();
  const editor = monaco.editor.create(options.parent, {
    model,
    ariaLabel: `${options.label}. F8 goes to the next error. To leave the editor, press Escape and then Tab.`,
    // Use a textarea for input, because Chromium's EditContext leaves the text out of the accessibility tree.
    editContext: false,
    automaticLayout: true,
    minimap: { enabled: false },
    scrollBeyondLastLine: false,
    wordWrap: 'on',
    wrappingIndent: 'indent',
    folding: false,
    gotoLocation: { multipleDefinitions: options.onDefinition ? 'goto' : 'peek' },
    ...fontOptionsOf(options.parent),
    tabSize: 2,
    detectIndentation: false,
    guides: { indentation: false },
    tabFocusMode: false,
    renderLineHighlight: 'none',
    showUnused: false, // Monaco fades unused code so much that it's unreadable.
    stickyScroll: { enabled: false },
    overviewRulerLanes: 0,
    scrollbar: {
      verticalScrollbarSize: 6,
      alwaysConsumeMouseWheel: false,
      ignoreHorizontalScrollbarInContentHeight: true,
    },
    fixedOverflowWidgets: true,
  });
  // Monaco trims its textarea to 500 characters on each side of the cursor. That text shifts with each
  // Backspace, and Orca then reads all of it again. So screen readers get a longer file 7 lines at a time.
  const updatePageSize = (): void =>
    editor.updateOptions({ accessibilityPageSize: model.getValueLength() > 500 ? 7 : 500 });
  updatePageSize();
  editor.onDidChangeModelContent(updatePageSize);
  const settings = editor.createDecorationsCollection();

  const fitHeight = (): void => {
    // Don't resize while the editor is hidden: with a width of 0, Monaco wraps after each character and reports a
    // huge height. Ask Monaco for the width, because it notices a frame late that its element is visible again.
    if (editor.getLayoutInfo().contentWidth > 0)
      options.parent.style.blockSize = `${editor.getContentHeight()}px`;
  };
  editor.onDidContentSizeChange(fitHeight);
  fitHeight();
  model.onDidChangeContent(() => options.onChange(model.getValue()));
  // Select the word on a double click, which Monaco misses if the first click loaded the editor. Listen for
  // `mouseup`, because `dblclick` doesn't fire if Monaco redraws the line while the button is down.
  editor.getDomNode()?.addEventListener('mouseup', ({ detail }) => {
    const [cursor, isEmpty] = [editor.getPosition(), editor.getSelection()?.isEmpty()];
    const word = detail === 2 && cursor && isEmpty && model.getWordAtPosition(cursor);
    if (word)
      editor.setSelection(
        new monaco.Range(cursor.lineNumber, word.startColumn, cursor.lineNumber, word.endColumn),
      );
  });
  // Use `addAction`, because `addCommand` would bind the keys to whichever editor was created last.
  editor.addAction({
    id: 'one-pod.run',
    label: 'Run the program',
    keybindings: [monaco.KeyMod.Shift, monaco.KeyMod.CtrlCmd, monaco.KeyMod.WinCtrl].map(
      (modifier) => modifier | monaco.KeyCode.Enter,
    ),
    run: () => options.onRun(),
  });
  // If a name has several definitions, the next F12 would go to its second one, wherever the cursor is by then.
  editor.onDidFocusEditorText(() =>
    editor.trigger('one-pod', 'editor.gotoNextSymbolFromResult.cancel', undefined),
  );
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
    showOnly: setUpLineHiding(editor, model),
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

/** Scrolling less than this doesn't close popups, because typing can shift the page slightly. */
const NUDGE_PX = 30;

/**
 * Closes the autocomplete and parameter popups on scroll. Their position is fixed, so they wouldn't move with
 * the editor.
 */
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

/**
 * Lets keyboard users leave the editor: right after Escape, Tab moves the focus instead of indenting. An Escape
 * that closes a popup, such as F8's error message, counts too, because not everyone can see that one was open.
 */
function freeTabOnEscape(editor: monaco.editor.IStandaloneCodeEditor): void {
  const { Escape, Shift, Tab } = monaco.KeyCode;
  const indentAgain = (): void => editor.updateOptions({ tabFocusMode: false });
  editor.onKeyDown(({ keyCode }) => {
    if (keyCode !== Shift && keyCode !== Tab) editor.updateOptions({ tabFocusMode: keyCode === Escape });
  });
  editor.onMouseDown(indentAgain);
  editor.onDidBlurEditorText(indentAgain);
}
