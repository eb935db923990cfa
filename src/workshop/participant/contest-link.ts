/**
 * Shows the contest's bills when the URL is `workbench/score/#contest`. Does nothing in a class, where the
 * Score workbench always shows them.
 */

import { isServedByClassServer } from '../../browser/base/dom/has-class.ts';
import { whileOpening } from '../../browser/base/dom/opening.ts';
import { load } from '../../browser/base/loading/load.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';

export function watchContestLink(cell: Cell): void {
  if (isServedByClassServer() || !document.querySelector('one-pod-cell[data-contest]')) return;
  const open = (): void => {
    if (location.hash !== '#contest') return;
    removeEventListener('hashchange', open);
    void whileOpening(
      load('the bills', () => import('./own-bills.tsx')).then(({ showPracticeBills }) =>
        showPracticeBills(cell),
      ),
    );
  };
  addEventListener('hashchange', open);
  open();
}
