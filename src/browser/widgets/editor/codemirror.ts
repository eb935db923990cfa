/**
 * The "light" editor, based on CodeMirror, which works with a phone's native keyboard, selection and menus.
 * It has highlighting, indentation, search and undo, but no type checking. It's used on touch screens, for
 * YAML, and by readers who choose it.
 */
import {
  defaultKeymap,
  history,
  historyKeymap,
  indentSelection,
  indentWithTab,
  isolateHistory,
  selectAll,
} from '@codemirror/commands';
import { bracketMatching, indentOnInput, indentUnit } from '@codemirror/language';
import { highlightSelectionMatches, openSearchPanel, search, searchKeymap } from '@codemirror/search';
import { EditorState, type TransactionSpec } from '@codemirror/state';
import { drawSelection, EditorView, keymap, lineNumbers } from '@codemirror/view';
import { followKeyboard } from '../../base/dom/keyboard.ts';
import { baseEditorTheme } from './codemirror-base-theme.ts';
import { lineWrapping } from './codemirror-breaks.ts';
import { codeColors } from './codemirror-theme.ts';
import { cardView, inView, settings, wrongLines } from './codemirror-view.ts';
import type { Editor, EditorOptions } from './editor.ts';
import { typescript } from './highlight.ts';
import { smallestEdit } from './smallest-edit.ts';
import { letTabLeave } from './tab-key.ts';
import { manifestSupport } from './yaml.ts';

const toCommand = (act: () => void) => (): boolean => {
  act();
  return true;
};

export function createEditor(options: EditorOptions): Editor {
  const view: EditorView = new EditorView({
    parent: options.parent,
    state: EditorState.create({
      doc: options.value,
      extensions: [
        // The Run shortcuts come first, so that they override the default bindings.
        keymap.of(
          ['Shift-Enter', 'Ctrl-Enter', 'Mod-Enter'].map((key) => ({ key, run: toCommand(options.onRun) })),
        ),
        history(),
        lineNumbers(),
        drawSelection(),
        // Wrap like the static code, because a phone only fits about 40 characters per line.
        lineWrapping,
        indentUnit.of('  '),
        indentOnInput(),
        bracketMatching(),
        highlightSelectionMatches(),
        search({ top: true }),
        options.file.endsWith('.yaml')
          ? [manifestSupport(), baseEditorTheme, keymap.of([indentWithTab])]
          : [typescript, codeColors],
        cardView,
        // The search keys come first, so that Escape closes an open search. Tab isn't bound here, so it moves
        // the focus.
        keymap.of([...searchKeymap, ...historyKeymap, ...defaultKeymap]),
        // Escape prepares Tab to leave the editor, so it mustn't also close a dialog around the editor.
        keymap.of([{ key: 'Escape', run: () => true }]),
        EditorView.contentAttributes.of({
          tabindex: '0',
          'aria-label': `${options.label}. To leave it, press Escape and then Tab.`,
          autocapitalize: 'off',
          autocorrect: 'off',
          spellcheck: 'false',
        }),
        EditorView.updateListener.of((update) => {
          if (update.docChanged) options.onChange(update.state.doc.toString());
        }),
      ],
    }),
  });
  // Adjust for the on-screen keyboard now, because the tap that loaded the editor has already opened it.
  requestAnimationFrame(followKeyboard);
  const stopWatchingTab = letTabLeave(view.dom);
  /** Builds an edit that's a separate undo step from any recent typing. Returns undefined if the text is the same. */
  const editTo = (text: string): TransactionSpec | undefined => {
    const [before, after] = [view.state.doc.toString(), view.state.toText(text).toString()];
    if (before === after) return undefined;
    return { changes: smallestEdit(before, after), annotations: isolateHistory.of('full') };
  };

  return {
    get value() {
      return view.state.doc.toString();
    },
    show({ text, inView: lines = [1, Infinity], highlights = [], problems = [] }) {
      const edit = editTo(text);
      view.dispatch({
        ...edit,
        effects: [inView.effect.of(lines), settings.effect.of(highlights), wrongLines.effect.of(problems)],
      });
      // Setting the selection moves it out of the hidden lines.
      if (edit || !view.hasFocus) view.dispatch({ selection: view.state.selection });
    },
    revealCursor(y = 'nearest') {
      const effects = EditorView.scrollIntoView(view.state.selection.main, { y });
      if (view.hasFocus) view.dispatch({ effects });
    },
    focus: () => view.focus(),
    reveal(line, column) {
      const { from, to } = view.state.doc.line(Math.min(Math.max(1, line), view.state.doc.lines));
      const anchor = Math.min(from + column - 1, to);
      view.dispatch({
        selection: { anchor },
        effects: EditorView.scrollIntoView(anchor, { y: 'nearest' }),
      });
      view.focus();
    },
    select(anchor, head) {
      view.dispatch({ selection: { anchor, head } });
      view.focus();
    },
    async format() {
      const { anchor } = view.state.selection.main;
      selectAll(view);
      indentSelection(view);
      view.dispatch(editTo(view.state.doc.toString().replace(/[ \t]+$/gm, '')) ?? {});
      view.dispatch({ selection: { anchor: Math.min(anchor, view.state.doc.length) } });
    },
    find: () => void openSearchPanel(view),
    dispose() {
      stopWatchingTab();
      view.destroy();
    },
  };
}
