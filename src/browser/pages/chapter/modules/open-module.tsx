/** Opens the modules that a reader's file works with: from a button on the card, or with Go to Definition. */

import type { VNode } from 'preact';
import { clusterChapters, lastChapter } from '../../../../explain/chapters/chapters.ts';
import { loadForAction } from '../../../base/loading/load.ts';
import type { Cell } from '../../../widgets/cell/cell.ts';
import { fileNameOf } from '../../../widgets/cell/source.ts';
import type { Definition } from '../../../widgets/editor/editor.ts';

const loadViewer = () => loadForAction('the cluster’s code', () => import('./module-viewer.tsx'));

export function ModuleButton({ cell }: { readonly cell: Cell }): VNode {
  // A link or a dropped file can add a tab with another name.
  const chapter = clusterChapters.find(({ file }) => file === fileNameOf(cell.tabs.file)) ?? lastChapter;
  const { label, file } = chapter.module;
  const open = async (): Promise<void> =>
    (await loadViewer())?.showModule(cell.source.beside ?? {}, { file });
  return (
    <button type="button" aria-haspopup="dialog" onClick={open}>
      {label}
    </button>
  );
}

export async function openDefinition(cell: Cell, definition: Definition): Promise<void> {
  const { beside = {} } = cell.source;
  if (definition.path in beside) (await loadViewer())?.showDefinition(beside, definition);
  else await cell.editors.open(definition.line, 1, definition.path);
}
