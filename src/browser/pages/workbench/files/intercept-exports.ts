/**
 * Intercepts cluster exports that are pasted or dropped into a card with a cluster.yaml. They bypass the
 * editor, so that only the fields that scheduling needs are ever saved.
 */

import { fileIn } from '../../../../runtime/card-text.ts';
import { loadForAction } from '../../../base/loading/load.ts';
import type { Cell } from '../../../widgets/cell/cell.ts';
import { CLUSTER_FILE, isWholeExport } from './cluster-file.ts';

const hasCluster = (cell: Cell): boolean => fileIn(cell.text.peek(), CLUSTER_FILE) !== undefined;
const loadImporter = () =>
  loadForAction('the code that reads your cluster', () => import('./read-cluster.ts'));

export function takePastedExport(cell: Cell, text: string): boolean {
  if (!hasCluster(cell) || !isWholeExport(text)) return false;
  void loadImporter().then((module) => module?.importClusterExport(cell, new Blob([text])));
  return true;
}

export const takeDroppedExport = async (cell: Cell, files: readonly File[]): Promise<boolean> =>
  hasCluster(cell) && ((await loadImporter())?.importDroppedCluster(cell, files) ?? true);
