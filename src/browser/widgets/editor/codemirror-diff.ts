/** A unified diff view in CodeMirror, with deleted lines above inserted ones. */
import { unifiedMergeView } from '@codemirror/merge';
import { EditorState } from '@codemirror/state';
import { EditorView, lineNumbers } from '@codemirror/view';
import { baseEditorTheme } from './codemirror-base-theme.ts';
import { codeColors } from './codemirror-theme.ts';
import type { DiffOptions, DiffView } from './editor.ts';
import { typescript } from './highlight.ts';
import { yamlSupport } from './yaml.ts';

export function createDiff({ parent, file = '', original, modified, label }: DiffOptions): DiffView {
  const view = new EditorView({
    parent,
    state: EditorState.create({
      doc: modified,
      extensions: [
        lineNumbers(),
        file.endsWith('.yaml') ? [yamlSupport(), baseEditorTheme] : [typescript, codeColors],
        EditorState.readOnly.of(true),
        EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
        unifiedMergeView({ original, mergeControls: false }),
      ],
    }),
  });
  return { dispose: () => view.destroy() };
}
