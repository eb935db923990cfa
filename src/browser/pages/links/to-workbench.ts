/** Connects a lesson's link to its workbench, and tells the reader about work that belongs there. */

import { effect } from '@preact/signals';
import { workbenchAfter, workbenchKey } from '../../../explain/workbenches.ts';
import { addIndexHtml } from '../../base/dom/page-address.ts';
import { hasStoragePerPage } from '../../base/dom/storage-per-page.ts';
import { readMarker } from '../../state/saved-work/marker.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import { pageWork } from '../../state/saved-work/page-work.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import type { CellElement } from '../../widgets/cell/cell-element.tsx';
import { offerToListFunctions } from '../../widgets/close-up/unlisted-functions.ts';
import { buildLessonHash } from './lesson-link.ts';

export async function connectToWorkbench(link: HTMLAnchorElement): Promise<void> {
  const address = addIndexHtml(new URL(link.href)).href;
  await customElements.whenDefined('one-pod-cell');
  const cell = (document.getElementById(link.dataset['lesson'] ?? '') as CellElement | null)?.cell;
  if (!cell) return;
  effect(() => {
    const hasOwnWork = cell.text.value !== cell.source.original && !isForeign(cell.origin.value);
    link.href = hasOwnWork ? address + buildLessonHash(cell.text.value) : address;
  });
  offerToListFunctions(cell);
  if (hasStoragePerPage() && readMarker().texts.includes(cell.source.key))
    await pointToMovedWork(cell, address);
}

/** Where each page has its own storage, a text that the upgrade gave to the workbench can only get there by link. */
async function pointToMovedWork(cell: Cell, address: string): Promise<void> {
  const workbench = workbenchAfter(cell.source.key);
  const moved = workbench && (await pageWork().history(workbenchKey(workbench))).at(-1);
  if (!moved) return;
  cell.notices.show('moved', {
    tone: 'plain',
    message: 'The version that you saved with Busy day on is now on the workbench.',
    actions: [
      {
        label: 'Open the workbench',
        press: () => location.assign(address + buildLessonHash(moved.text)),
      },
    ],
  });
}
