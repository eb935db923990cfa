/** Connects a lesson's link to its workbench, and tells the reader about work and files that belong there. */
import { computed, effect } from '@preact/signals';
import { workbenchAfter, workbenchKey } from '../../../explain/workbenches.ts';
import { addIndexHtml } from '../../base/dom/page-address.ts';
import { WORKBENCH_FILES } from '../../state/saved-work/former-files.ts';
import { readMarker } from '../../state/saved-work/marker.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import type { CellElement } from '../../widgets/cell/cell-element.tsx';
import { offerToListFunctions } from '../../widgets/close-up/unlisted-functions.ts';
import { buildLessonHash } from './lesson-link.ts';

export async function connectToWorkbench(link: HTMLAnchorElement): Promise<void> {
  const address = addIndexHtml(new URL(link.href)).href;
  // Redirects old URLs of sections that moved to the workbench. Their anchors (see retired.yaml) are siblings
  // of this link.
  const forward = (): void => {
    const target = document.getElementById(location.hash.slice(1));
    if (target?.matches('.old-anchor') && target.parentElement === link.parentElement)
      location.replace(address + location.hash);
  };
  addEventListener('hashchange', forward);
  forward();

  await customElements.whenDefined('one-pod-cell');
  const cell = (document.getElementById(link.dataset['lesson'] ?? '') as CellElement | null)?.cell;
  if (!cell) return;
  effect(() => {
    const hasOwnWork = cell.text.value !== cell.source.original && !isForeign(cell.origin.value);
    link.href = hasOwnWork ? address + buildLessonHash(cell.text.value) : address;
  });
  explainFiles(cell);
  offerToListFunctions(cell);
  if (readMarker().texts.includes(cell.source.key)) await pointToMovedWork(cell, address);
}

async function pointToMovedWork(cell: Cell, address: string): Promise<void> {
  const work = await cell.loadSavedDraft();
  const workbench = workbenchAfter(cell.source.key);
  if (!workbench || !(await work?.hasMoved(cell.source.key))) return;
  // On `file:` URLs, the workbench may not share this page's storage, so pass the code in the hash.
  const moved = location.protocol === 'file:' && (await work?.history(workbenchKey(workbench)))?.at(-1);
  cell.notices.show('moved', {
    tone: 'plain',
    message: 'The version that you saved with Busy day on is now on the workbench.',
    actions: [
      {
        label: 'Open the workbench',
        press: () => location.assign(address + (moved ? buildLessonHash(moved.text) : '')),
      },
    ],
  });
}

/**
 * Shows a notice while the reader views a file that only the workbench uses. A lesson only has such a tab if
 * the reader edited the file in an older release.
 */
function explainFiles(cell: Cell): void {
  computed(() => WORKBENCH_FILES.find((name) => name === cell.tabs.open.value)).subscribe((name) => {
    if (name)
      void cell.load('the reader of exports', async () =>
        (await import('../workbench/files/intercept-exports.ts')).interceptClusterExports(cell),
      );
    const words = `Only the workbench reads ${name}. The link below this program brings your version along.`;
    cell.notices.show('file', name ? { tone: 'plain', message: words } : undefined);
  });
}
