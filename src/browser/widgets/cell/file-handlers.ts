/** What a card does with a dropped file, pasted text, and its files' scroll positions. */
import type { HTMLAttributes } from 'preact';
import type { Cell } from './cell.ts';
import { fileNameOf } from './source.ts';

export const fileHandlers = (cell: Cell): HTMLAttributes<HTMLDivElement> => ({
  onScrollCapture({ target }) {
    if ((target as Element).matches('pre, .cm-scroller'))
      cell.tabs.scrollTops.set(cell.tabs.file, (target as Element).scrollTop);
  },
  // A file that was copied has no text.
  onPasteCapture: (event) =>
    (event.clipboardData?.getData('text/plain') ? takeText : takeFiles)(cell, event, event.clipboardData),
  onDragOver: (event) => event.dataTransfer?.types.includes('Files') && event.preventDefault(),
  onDropCapture: (event) =>
    (event.dataTransfer?.files.length ? takeFiles : takeText)(cell, event, event.dataTransfer),
});

function takeText(cell: Cell, event: Event, data: DataTransfer | null): void {
  if (!cell.extensions.get('takeText')?.(data?.getData('text/plain') ?? '')) return;
  event.preventDefault();
  event.stopPropagation();
}

function takeFiles(cell: Cell, event: Event, data: DataTransfer | null): void {
  const files = [...(data?.files ?? [])];
  if (files.length === 0) return;
  const name =
    (event.target as Element).closest<HTMLElement>('[data-tab]')?.dataset['tab'] ??
    fileNameOf(cell.tabs.file);
  event.preventDefault();
  event.stopPropagation();
  void cell
    .load('the file', () => import('./drop-file.ts'))
    .then((module) => module?.dropFiles(cell, name, files));
}
