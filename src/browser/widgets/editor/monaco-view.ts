/** Hides the lines of a program that its card has folded away. */
import * as monaco from 'monaco-editor/editor.js';
import type { LineRange } from './editor.ts';

/** An internal editor method that Monaco uses for folding, but leaves out of its public types. */
interface Hiding {
  setHiddenAreas(ranges: readonly monaco.IRange[], source: unknown, force: boolean): void;
}

interface LineHiding {
  showOnly(lines: LineRange): void;
  /** Moves the selection into the visible lines. */
  clampSelection(): void;
}

export function setUpLineHiding(
  editor: monaco.editor.ICodeEditor,
  model: monaco.editor.ITextModel,
): LineHiding {
  let lines: LineRange = [1, Infinity];
  const clampSelection = (): void => {
    const last = Math.min(lines[1], model.getLineCount());
    const inView = new monaco.Range(Math.min(lines[0], last), 1, last, model.getLineMaxColumn(last));
    const selection = editor.getSelection();
    if (!selection || inView.containsRange(selection)) return;
    const nearest = selection.startLineNumber > last ? inView.collapseToEnd() : inView.collapseToStart();
    editor.setSelection(inView.intersectRanges(selection) ?? nearest);
  };
  // Without this, Select All and a keystroke would delete the hidden lines.
  editor.onDidChangeCursorSelection(({ selection, reason }) => {
    if (
      reason === monaco.editor.CursorChangeReason.Explicit ||
      selection.equalsRange(model.getFullModelRange())
    )
      clampSelection();
  });
  return {
    clampSelection,
    showOnly(range) {
      const [first, last] = (lines = range);
      const count = model.getLineCount();
      const hidden = [
        ...(first > 1 ? [new monaco.Range(1, 1, first - 1, 1)] : []),
        ...(last < count ? [new monaco.Range(last + 1, 1, count, 1)] : []),
      ];
      (editor as unknown as Hiding).setHiddenAreas(hidden, undefined, true);
    },
  };
}
