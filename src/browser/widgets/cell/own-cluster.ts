/** A card with a cluster.yaml takes a pasted or dropped export before its editor can, so the raw text is never saved. */
import type { HTMLAttributes } from 'preact';
import { fileIn } from '../../../runtime/card-text.ts';
import type { Cell } from './cell.ts';

export const CLUSTER_FILE = 'cluster.yaml';

/** kubectl prints a List, in YAML or JSON. One that was cut off still starts like one. */
const EXPORT = /^(?:items:\s*\n\s*- |\s*"items": *\[)/m;

export function clusterHandlers(cell: Cell): HTMLAttributes<HTMLDivElement> {
  if (fileIn(cell.text.value, CLUSTER_FILE) === undefined) return {};
  const take = (event: Event, data: DataTransfer | null): void => {
    const text = data?.getData('text/plain') ?? '';
    const file = EXPORT.test(text)
      ? new Blob([text])
      : text === '' || event.type === 'drop'
        ? data?.files[0]
        : undefined;
    if (!file) return;
    event.preventDefault();
    event.stopPropagation();
    void cell
      .load('the reader of exports', () => import('./read-cluster.ts'))
      .then((module) => module?.readCluster(cell, CLUSTER_FILE, file));
  };
  return {
    onPasteCapture: (event) => take(event, event.clipboardData),
    onDropCapture: (event) => take(event, event.dataTransfer),
    onDragOver: (event) => event.dataTransfer?.types.includes('Files') && event.preventDefault(),
  };
}
