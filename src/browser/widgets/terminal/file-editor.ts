/** CodeMirror for a file in the terminal, with or without vi's keys. */
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { indentUnit } from '@codemirror/language';
import { search, searchKeymap } from '@codemirror/search';
import { drawSelection, EditorView, keymap, lineNumbers } from '@codemirror/view';
import type { OpenFile } from '../../state/terminal/open-file.ts';
import { manifestSupport, syncWith } from '../editor/yaml.ts';
import { startVi, type ViMode, viKeys } from './vi.ts';

export type Mode = ViMode | 'plain';

interface Options {
  /** Aborting this signal destroys the editor. */
  readonly signal: AbortSignal;
  onMode(mode: Mode): void;
  /** Called on Escape, unless vi's keys are enabled. */
  onLeave(): void;
  showMessage(message: string): void;
}

/**
 * Whether to edit a file as YAML. Checks the contents too, because files such as a kubeconfig have no
 * extension.
 */
const isYaml = ({ name, text }: OpenFile): boolean =>
  /\.(ya?ml|json)$/.test(name) || /^apiVersion:/m.test(text.peek());

export function openFileEditor(
  file: OpenFile,
  parent: HTMLElement,
  { signal, onMode, onLeave, showMessage }: Options,
): void {
  // Disable vi's keys on touch screens, whose keyboards have no Escape.
  const hasViKeys = file.hasViKeys && !matchMedia('(pointer: coarse)').matches;
  const press = (key: string, act: () => void) => ({
    key,
    run: (): boolean => {
      act();
      return true;
    },
  });
  const confirm = (): void => file.saveAndClose(file.canApply ? 'apply' : undefined);
  const view = new EditorView({
    parent,
    doc: file.text.peek(),
    extensions: [
      hasViKeys ? viKeys() : [],
      keymap.of([
        press('Ctrl-Enter', confirm),
        press('Mod-Enter', confirm),
        press('Mod-s', () => file.saveAndClose()),
      ]),
      isYaml(file) ? manifestSupport({ indentsBlocks: false }) : [],
      history(),
      lineNumbers(),
      drawSelection(),
      search({ top: true }),
      indentUnit.of('  '),
      keymap.of([...searchKeymap, ...historyKeymap, ...defaultKeymap]),
      hasViKeys ? [] : keymap.of([press('Escape', onLeave)]),
      EditorView.darkTheme.of(true),
      EditorView.contentAttributes.of({
        tabindex: '0',
        'aria-label': `${file.name}. To reach the buttons, press ${hasViKeys ? 'Escape and then ' : ''}Tab.`,
        autocapitalize: 'off',
        autocorrect: 'off',
        spellcheck: 'false',
      }),
      syncWith(file.text, (text) => file.handleInput(text)),
    ],
  });
  signal.addEventListener('abort', () => view.destroy());
  if (hasViKeys) startVi(view, file, { onMode, showMessage });
  else onMode('plain');
  // The reader may have moved on while the editor loaded.
  if (parent.contains(document.activeElement)) view.focus();
}
