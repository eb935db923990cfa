/**
 * Intercepts cluster exports that are pasted or dropped into a card with a cluster.yaml. They bypass the
 * editor, so that only the fields that scheduling needs are ever saved.
 */

import { fileIn } from '../../../../runtime/card-text.ts';
import { loadForAction } from '../../../base/loading/load.ts';
import type { Cell } from '../../../widgets/cell/cell.ts';
import { CLUSTER_FILE, isWholeExport } from './cluster-file.ts';

export function interceptClusterExports(cell: Cell): void {
  const hasCluster = (): boolean => fileIn(cell.text.peek(), CLUSTER_FILE) !== undefined;
  const loadImporter = () =>
    loadForAction('the code that reads your cluster', () => import('./read-cluster.ts'));
  cell.extensions.add({
    takeText(text) {
      if (!hasCluster() || !isWholeExport(text)) return false;
      void loadImporter().then((module) => module?.importClusterExport(cell, new Blob([text])));
      return true;
    },
    takeFiles: async (files) =>
      hasCluster() && ((await loadImporter())?.importDroppedCluster(cell, files) ?? true),
  });
}
