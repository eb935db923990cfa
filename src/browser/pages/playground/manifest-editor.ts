/** CodeMirror for the Playground's YAML. */
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { indentUnit } from '@codemirror/language';
import { search, searchKeymap } from '@codemirror/search';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import { baseEditorTheme } from '../../widgets/editor/codemirror-base-theme.ts';
import { manifestSupport, syncWith } from '../../widgets/editor/yaml.ts';
import type { PlaygroundController } from './playground-controller.ts';

/** Replaces the contents of `parent` with an editor that stays in sync with `controller.text`. */
export function showManifestEditor(controller: PlaygroundController, parent: HTMLElement): EditorView {
  const apply = (): boolean => {
    void controller.apply();
    return true;
  };
  parent.replaceChildren();
  return new EditorView({
    parent,
    doc: controller.text.peek(),
    extensions: [
      keymap.of(['Mod-Enter', 'Ctrl-Enter', 'Shift-Enter'].map((key) => ({ key, run: apply }))),
      keymap.of([...searchKeymap, ...historyKeymap, ...defaultKeymap]),
      manifestSupport(),
      baseEditorTheme,
      history(),
      lineNumbers(),
      search({ top: true }),
      indentUnit.of('  '),
      EditorView.contentAttributes.of({ tabindex: '0', 'aria-label': controller.name }),
      syncWith(controller.text, (text) => controller.write(text)),
    ],
  });
}
