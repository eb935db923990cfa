/** A card with a cluster.yaml takes a pasted export before its editor can, so only the listed fields are saved. */
import { fileIn } from '../../../../runtime/card-text.ts';
import type { Cell } from '../../../widgets/cell/cell.ts';
import { CLUSTER_FILE, isWholeExport } from './cluster-file.ts';

export function takeClusters(cell: Cell): void {
  const hasCluster = (): boolean => fileIn(cell.text.peek(), CLUSTER_FILE) !== undefined;
  const reader = () => cell.load('the reader of exports', () => import('./read-cluster.ts'));
  cell.extensions.add({
    takeText(text) {
      if (!hasCluster() || !isWholeExport(text)) return false;
      void reader().then((module) => module?.readCluster(cell, new Blob([text])));
      return true;
    },
    takeFiles: async (files) => hasCluster() && ((await reader())?.dropCluster(cell, files) ?? true),
  });
}
