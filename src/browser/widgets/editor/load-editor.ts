/**
 * Chooses and loads the editor: CodeMirror on touch screens and Monaco elsewhere, unless the reader has picked one.
 * A book that's opened from a file always gets CodeMirror, because browsers don't start Monaco's workers there.
 * So does YAML.
 */

import { storedItem } from '../../base/dom/browser-storage.ts';
import { importUnhashed } from '../../base/loading/fetch-first.ts';
import type { DiffModule, EditorModule } from './editor.ts';

export type EditorKind = 'monaco' | 'codemirror';

const choiceItem = storedItem('localStorage', 'one-pod.editor');

/** The reader's choice on this page, if it couldn't be saved. */
let unsavedChoice: EditorKind | undefined;

/** The language of the file to edit: YAML if `yaml` is truthy, and TypeScript otherwise. */
interface FileLanguage {
  readonly yaml?: unknown;
}

/** Whether the reader can choose between Monaco and CodeMirror for this file. */
export const canChooseEditor = ({ yaml }: FileLanguage = {}): boolean =>
  !yaml && location.protocol !== 'file:';

export function editorKind(edited?: FileLanguage): EditorKind {
  if (!canChooseEditor(edited)) return 'codemirror';
  const chosen = unsavedChoice ?? choiceItem.read();
  if (chosen === 'monaco' || chosen === 'codemirror') return chosen;
  return matchMedia('(pointer: coarse)').matches ? 'codemirror' : 'monaco';
}

export function chooseEditor(kind: EditorKind): void {
  unsavedChoice = choiceItem.write(kind) ? undefined : kind;
}

export const loadEditor = async (kind = editorKind()): Promise<EditorModule> =>
  kind === 'monaco' ? (await importMonacoBundle()).loadEditor() : import('./codemirror.ts');

export const loadDiff = async (kind = editorKind()): Promise<DiffModule> =>
  kind === 'monaco' ? (await importMonacoBundle()).loadDiff() : import('./codemirror-diff.ts');

/** Imports Monaco's separate bundle, which src/generator/bundles/build-monaco.ts builds. */
function importMonacoBundle(): Promise<typeof import('./monaco-parts.ts')> {
  const address = import.meta.env.DEV ? './monaco-parts.ts' : '../editor/monaco.js';
  return importUnhashed(new URL(address, import.meta.url).href);
}
