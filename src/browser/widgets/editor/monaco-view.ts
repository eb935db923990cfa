/** Hides the lines of a program that its card has folded away. */
import * as monaco from 'monaco-editor/editor.js';
import type { LineRange } from './editor.ts';

/** An internal editor method that Monaco uses for folding, but leaves out of its public types. */
interface Hiding {
  setHiddenAreas(ranges: readonly monaco.IRange[], source: unknown, force: boolean): void;
}

/** Sets up line hiding for an editor. Returns a function that sets the range of visible lines. */
export function setUpLineHiding(
  editor: monaco.editor.ICodeEditor,
  model: monaco.editor.ITextModel,
): (lines: LineRange) => void {
  let inView = model.getFullModelRange();
  // Clamp the selection to the visible lines, or Select All and a keystroke would delete the hidden ones.
  editor.onDidChangeCursorSelection(({ selection, reason }) => {
    if (
      reason !== monaco.editor.CursorChangeReason.Explicit &&
      !selection.equalsRange(model.getFullModelRange())
    )
      return;
    if (inView.containsRange(selection)) return;
    const isBelow = selection.startLineNumber > inView.endLineNumber;
    const nearest = isBelow ? inView.collapseToEnd() : inView.collapseToStart();
    editor.setSelection(inView.intersectRanges(selection) ?? nearest);
  });
  return ([first, last]) => {
    const count = model.getLineCount();
    inView = new monaco.Range(first, 1, last, Number.MAX_SAFE_INTEGER);
    const hidden = [
      ...(first > 1 ? [new monaco.Range(1, 1, first - 1, 1)] : []),
      ...(last < count ? [new monaco.Range(last + 1, 1, count, 1)] : []),
    ];
    (editor as unknown as Hiding).setHiddenAreas(hidden, undefined, true);
  };
}
