/** What a card does with a dropped file, a pasted export, and its files' scroll positions. */
import type { HTMLAttributes } from 'preact';
import type { Cell } from './cell.ts';
import { CLUSTER_FILE, takeCluster } from './own-cluster.ts';
import { fileNameOf } from './source.ts';

export const fileHandlers = (cell: Cell): HTMLAttributes<HTMLDivElement> => ({
  onScrollCapture({ target }) {
    if ((target as Element).matches('pre, .cm-scroller'))
      cell.scrollTops.set(cell.file, (target as Element).scrollTop);
  },
  onPasteCapture: (event) => takeCluster(cell, event, event.clipboardData),
  onDragOver: (event) => event.dataTransfer?.types.includes('Files') && event.preventDefault(),
  onDropCapture(event) {
    const files = [...(event.dataTransfer?.files ?? [])];
    const name = (event.target as Element).closest('[role="tab"]')?.textContent ?? fileNameOf(cell.file);
    const isOtherYaml = files.length > 0 && name.endsWith('.yaml') && name !== CLUSTER_FILE;
    if (!isOtherYaml) takeCluster(cell, event, event.dataTransfer);
    if (files.length === 0 || event.defaultPrevented) return;
    event.preventDefault();
    event.stopPropagation();
    void cell
      .load('the file', () => import('./drop-file.ts'))
      .then((module) => module?.dropFiles(cell, name, files));
  },
});
