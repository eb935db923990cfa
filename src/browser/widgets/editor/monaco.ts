/**
 * Monaco with the engine's types: hover, completion and errors in a cell come from the same declarations that the
 * cells are checked with. Loaded when a reader first edits.
 */
import './monaco-features.ts';
import './monaco-workers.ts';
import * as monaco from 'monaco-editor/editor.js';
import type { Editor, EditorOptions, EditorProblem, FileView } from './editor.ts';
import { fontOptionsOf } from './monaco-font.ts';
import { MonacoProject } from './monaco-project.ts';
import { defineThemes, followTheme } from './monaco-themes.ts';
import { setUpLineHiding } from './monaco-view.ts';
import { smallestEdit } from './smallest-edit.ts';
import { letTabLeave } from './tab-key.ts';

export { addEngineTypes } from './monaco-project.ts';

defineThemes();

export function createEditor(options: EditorOptions): Editor {
  // Preload the icon font, because the reader may be offline by the time the first icon appears.
  void document.fonts.load('16px codicon');
  const project = new MonacoProject(options);
  const { model } = project;
  model.setEOL(monaco.editor.EndOfLineSequence.LF);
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
  const stopWatchingTab = letTabLeave(options.parent);
  closePopupsOnScroll(editor, options.parent);
  const lines = setUpLineHiding(editor, model);
  let shown: FileView | undefined;

  return {
    get value() {
      return model.getValue();
    },
    show(file) {
      const { text, inView = [1, Infinity], highlights = [], problems = [] } = file;
      const isEdited = replaceText(editor, model, text);
      // Highlights change often while a picture plays. New hidden lines redraw everything, and new markers close F8's message.
      if (text !== shown?.text || inView !== shown.inView || isEdited) lines.showOnly(inView);
      if (text !== shown?.text || problems !== shown.problems || isEdited) markProblems(model, problems);
      if (isEdited || !editor.hasTextFocus()) lines.clampSelection();
      settings.set(
        highlights.map(({ line, from, to }) => ({
          range: new monaco.Range(line, from + 1, line, to + 1),
          options: { inlineClassName: 'setting' },
        })),
      );
      shown = file;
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
    async format() {
      await editor.getAction('editor.action.formatDocument')?.run();
    },
    find: () => editor.trigger('one-pod', 'actions.find', undefined),
    dispose() {
      stopWatchingTab();
      unfollowTheme();
      editor.dispose();
      project.dispose();
    },
  };
}

/** Replaces the text as a separate undo step from any recent typing. Returns whether the text was different. */
function replaceText(
  editor: monaco.editor.ICodeEditor,
  model: monaco.editor.ITextModel,
  text: string,
): boolean {
  const { from, to, insert } = smallestEdit(model.getValue(), text.replace(/\r\n?/g, '\n'));
  if (from === to && !insert) return false;
  const range = monaco.Range.fromPositions(model.getPositionAt(from), model.getPositionAt(to));
  editor.pushUndoStop();
  editor.executeEdits('one-pod', [{ range, text: insert }]);
  editor.pushUndoStop();
  return true;
}

function markProblems(model: monaco.editor.ITextModel, problems: readonly EditorProblem[]): void {
  const markers = problems.map(({ line, column, message }) => ({
    severity: monaco.MarkerSeverity.Error,
    message,
    startLineNumber: line,
    startColumn: column,
    endLineNumber: line,
    endColumn: model.getLineMaxColumn(Math.min(line, model.getLineCount())),
  }));
  monaco.editor.setModelMarkers(model, 'one-pod', markers);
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
