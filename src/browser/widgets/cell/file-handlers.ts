/** A card's event handlers for dropping, pasting, and remembering each file's scroll position. */

import type { HTMLAttributes } from 'preact';
import { loadForAction } from '../../base/loading/load.ts';
import type { Cell } from './cell.ts';
import { fileNameOf } from './source.ts';

export const fileHandlers = (cell: Cell): HTMLAttributes<HTMLDivElement> => ({
  onScrollCapture({ target }) {
    if ((target as Element).matches('pre, .cm-scroller'))
      cell.tabs.scrollTops.set(cell.tabs.file, (target as Element).scrollTop);
  },
  // If the clipboard has no text, it may hold a copied file.
  onPasteCapture: (event) =>
    (event.clipboardData?.getData('text/plain') ? handleText : handleFiles)(cell, event, event.clipboardData),
  onDragOver: (event) => event.dataTransfer?.types.includes('Files') && event.preventDefault(),
  onDropCapture: (event) =>
    (event.dataTransfer?.files.length ? handleFiles : handleText)(cell, event, event.dataTransfer),
});

function handleText(cell: Cell, event: Event, data: DataTransfer | null): void {
  if (!cell.kind.takeText?.(data?.getData('text/plain') ?? '')) return;
  event.preventDefault();
  event.stopPropagation();
}

function handleFiles(cell: Cell, event: Event, data: DataTransfer | null): void {
  const files = [...(data?.files ?? [])];
  if (files.length === 0) return;
  const name =
    (event.target as Element).closest<HTMLElement>('[data-tab]')?.dataset['tab'] ??
    fileNameOf(cell.tabs.file);
  event.preventDefault();
  event.stopPropagation();
  void loadForAction('the code that reads files', () => import('./drop-file.ts')).then((loaded) =>
    loaded?.dropFiles(cell, name, files),
  );
}
