/**
 * Font and spacing options that make Monaco match the static code, so that nothing moves when the editor
 * opens.
 */
import type * as monaco from 'monaco-editor/editor.js';

/** The padding above and below the text, in px, as in cell.css. */
const PADDING = 7;

export function fontOptionsOf(parent: HTMLElement): monaco.editor.IEditorOptions {
  const { fontFamily, fontSize, lineHeight } = getComputedStyle(parent);
  return {
    fontFamily,
    fontSize: Number.parseFloat(fontSize),
    lineHeight: Number.parseFloat(lineHeight),
    padding: { top: PADDING, bottom: PADDING },
    lineNumbersMinChars: 3,
    // With the line numbers, this makes the gutter 5ch wide, as in cell.css.
    lineDecorationsWidth: '2ch',
  };
}
