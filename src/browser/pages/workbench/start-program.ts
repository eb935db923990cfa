/**
 * Starts a workbench: shows suggestions about the reader's saved program, and runs it if it differs from the
 * book's.
 */
import type { Cell } from '../../widgets/cell/cell.ts';
import { buildBookRunRequest } from '../../widgets/close-up/book-request.ts';
import { offerToListFunctions } from '../../widgets/close-up/unlisted-functions.ts';
import { offerPastedCluster } from './pasted-cluster.ts';
import { offerProfiles } from './profiles.ts';
import { waitsForRun } from './run-status.ts';

const canRun = (cell: Cell): boolean => !waitsForRun(cell) && cell.origin.peek().kind !== 'submission';

export function prepareProgram(cell: Cell): void {
  const { store, source, text } = cell;
  store.setClusterSource({
    firstRun: () => buildBookRunRequest(source, canRun(cell) ? text.peek() : source.original),
  });
  offerToListFunctions(cell);
  offerProfiles(cell);
  offerPastedCluster(cell).catch(console.warn);
}

export async function runSavedProgram(cell: Cell): Promise<void> {
  const { store, source, text } = cell;
  await cell.whenOpen();
  if (text.peek() !== source.original && canRun(cell) && !store.hasStarted)
    await (store.hasSavedCluster ? store.open() : cell.run({ purpose: 'typing' }));
}
