/** The entry of Monaco's own bundle (src/build/bundles/build-monaco.ts). Each part brings its style sheets. */
import './monaco-cancellations.ts';
import type { Files } from '../../../runtime/card-text.ts';
import type { DiffModule, EditorModule } from './editor.ts';

/** Made by the site's build, and by the dev server: src/build/integrations/programs.ts. */
const TYPES = import.meta.env.DEV ? '/editor/engine-types.json' : '../editor/engine-types.json';

let editor: Promise<EditorModule> | undefined;
let failedImport: Promise<never> | undefined;

/** The pointer and the click both ask for the editor, and share one download. */
export function loadEditor(): Promise<EditorModule> {
  editor ??= Promise.all([unlessFailed(importEditor), fetchEngineTypes()]).then(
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

export const loadDiff = (): Promise<DiffModule> => unlessFailed(() => import('./monaco-diff.ts'));

/** Vite only tries a style sheet once. After a failure, the next import would succeed without it. */
const unlessFailed = <Part>(load: () => Promise<Part>): Promise<Part> =>
  failedImport ?? load().catch((error) => (failedImport = Promise.reject(error)));

const fetchEngineTypes = async (): Promise<Files> => (await fetch(new URL(TYPES, import.meta.url))).json();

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
