/** The entry of Monaco's own bundle (src/generator/bundles/build-monaco.ts). Each part brings its style sheets. */
import './monaco-cancellations.ts';
import type { Files } from '../../../runtime/card-text.ts';
import { fetchJson } from '../../base/dom/fetch-json.ts';
import type { DiffModule, EditorModule } from './editor.ts';

/** The URL of the engine's type declarations, which src/generator/integrations/programs.ts generates. */
const TYPES = import.meta.env.DEV ? '/editor/engine-types.json' : '../editor/engine-types.json';

let editor: Promise<EditorModule> | undefined;

/**
 * Loads Monaco and the engine's types. The promise is cached, so that the preload on hover and the click
 * share one download.
 */
export function loadEditor(): Promise<EditorModule> {
  editor ??= Promise.all([importEditor(), fetchEngineTypes()]).then(
    ([module, types]) => {
      module.addEngineTypes(types);
      return module;
    },
    (error) => {
      editor = undefined;
      throw error;
    },
  );
  return editor;
}

export const loadDiff = (): Promise<DiffModule> => import('./monaco-diff.ts');

const fetchEngineTypes = (): Promise<Files> => fetchJson(new URL(TYPES, import.meta.url));

async function importEditor(): Promise<typeof import('./monaco.ts')> {
  const module = await import('./monaco.ts');
  // Monaco would fetch these two after the editor has opened, when the reader may be offline.
  await Promise.all([
    // @ts-expect-error The package has no types for it.
    import('monaco-editor/languages/definitions/typescript/typescript.js'),
    // @ts-expect-error The package has no types for it.
    import('monaco-editor/languages/features/typescript/tsMode.js'),
  ]);
  return module;
}
