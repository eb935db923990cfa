/** A card with a cluster.yaml takes what's pasted or dropped before its editor can, so passwords in it are never saved. */
import { fileIn } from '../../../runtime/card-text.ts';
import type { Cell } from './cell.ts';

export const CLUSTER_FILE = 'cluster.yaml';

/** kubectl prints a List, in YAML or JSON. One that was cut off still starts like one. */
const LIST = /^(?:items:\s*\n\s*- |\s*"items": *\[)/m;
const MAY_HAVE_SECRETS = /(env\w*|command|args)\W*:|last-applied/i;

export function takeCluster(cell: Cell, event: Event, data: DataTransfer | null): void {
  if (fileIn(cell.text.value, CLUSTER_FILE) === undefined) return;
  const text = data?.getData('text/plain') ?? '';
  const file = text === '' || event.type === 'drop' ? data?.files[0] : undefined;
  const isOpen = cell.tab.peek() === CLUSTER_FILE;
  const isExport = LIST.test(text) && (!isOpen || /kind\W+Node\b/.test(text));
  if (!file && !isExport && !(isOpen && MAY_HAVE_SECRETS.test(text))) return;
  event.preventDefault();
  event.stopPropagation();
  void cell
    .load('the reader of exports', () => import('./read-cluster.ts'))
    .then((module) =>
      file || isExport
        ? module?.readCluster(cell, CLUSTER_FILE, file ?? new Blob([text]))
        : module?.pasteCleaned(cell, text),
    );
}
