/** Opens the modules that a reader's file works with: from a button on the card, or with Go to Definition. */
import type { VNode } from 'preact';
import type { ChapterFile } from '../../../../explain/chapters/chapters.ts';
import type { Cell } from '../../../widgets/cell/cell.ts';
import { fileNameOf } from '../../../widgets/cell/source.ts';
import type { Definition } from '../../../widgets/editor/editor.ts';

/** The module that the button opens for each tab. The dialog also lists the others. */
export const MAIN_MODULES: Readonly<Record<ChapterFile, { readonly label: string; readonly file: string }>> =
  {
    'run.ts': { label: 'Read the client', file: 'client.ts' },
    'admission.ts': { label: 'Read its caller', file: 'cluster/pod-registry.ts' },
    'scheduler.ts': { label: 'Read pickNode', file: 'cluster/pick-node.ts' },
    'sync.ts': { label: 'Read the runtime', file: 'cluster/runtime.ts' },
    'report.ts': { label: 'Read the runtime', file: 'cluster/runtime.ts' },
  };

const loadViewer = (cell: Cell) => cell.load('the cluster’s code', () => import('./module-viewer.tsx'));

export function ModuleButton({ cell }: { readonly cell: Cell }): VNode {
  // A link or a dropped file can add a tab with another name.
  const { label, file } = MAIN_MODULES[fileNameOf(cell.tabs.file) as ChapterFile] ?? MAIN_MODULES['run.ts'];
  const open = async (): Promise<void> =>
    (await loadViewer(cell))?.showModule(cell.source.beside ?? {}, { file });
  return (
    <button type="button" aria-haspopup="dialog" onClick={open}>
      {label}
    </button>
  );
}

export async function openDefinition(cell: Cell, definition: Definition): Promise<void> {
  const { beside = {} } = cell.source;
  if (definition.path in beside) (await loadViewer(cell))?.showDefinition(beside, definition);
  else await cell.editors.open(definition.line, 1, definition.path);
}
