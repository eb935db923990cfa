/** A base CodeMirror theme that uses the page's colors and font, for any language. */
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';

export const baseEditorTheme: Extension = EditorView.theme({
  '&': { color: 'var(--code)', backgroundColor: 'transparent', fontSize: 'inherit' },
  '&.cm-focused': { outline: '2px solid var(--accent)', outlineOffset: '-2px' },
  '.cm-scroller': { fontFamily: 'inherit', lineHeight: 'inherit' },
  '.cm-content': { padding: '7px 0', caretColor: 'var(--ink)' },
  '.cm-cursor': { borderLeftColor: 'var(--ink)' },
  // CodeMirror's own pale selection hides the text in dark mode, and only a selector this long overrides it.
  '&.cm-editor > .cm-scroller > .cm-selectionLayer .cm-selectionBackground': {
    background: 'color-mix(in oklab, var(--accent) 25%, transparent)',
  },
  '.cm-gutters': { color: 'var(--code-comment)', backgroundColor: 'transparent', border: 'none' },
  '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'transparent' },
  '.cm-panels': { backgroundColor: 'var(--paper-sunken)', color: 'var(--ink)' },
});
