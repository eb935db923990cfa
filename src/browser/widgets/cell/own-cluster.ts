/** A card with a cluster.yaml takes a pasted export before its editor can, so only the listed fields are saved. */
import { fileIn } from '../../../runtime/card-text.ts';
import type { Cell } from './cell.ts';

export const CLUSTER_FILE = 'cluster.yaml';

/** kubectl prints a List, in YAML or JSON. One that was cut off still starts like one. */
const LIST = /^(?:items:\s*\n\s*- |\s*"items": *\[)/m;
export const NODE = /\bkind\W+Node\b/;

export const isWholeExport = (text: string): boolean => LIST.test(text) && NODE.test(text);

/** Any other text goes to the editor as it is. */
export function takeCluster(cell: Cell, event: Event, data: DataTransfer | null): void {
  if (fileIn(cell.text.value, CLUSTER_FILE) === undefined) return;
  const text = data?.getData('text/plain') ?? '';
  if (!isWholeExport(text)) return;
  event.preventDefault();
  event.stopPropagation();
  void cell
    .load('the reader of exports', () => import('./read-cluster.ts'))
    .then((module) => module?.readCluster(cell, CLUSTER_FILE, new Blob([text])));
}
