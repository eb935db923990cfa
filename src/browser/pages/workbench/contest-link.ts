/** Shows the contest's bills at `workbench/score/#contest`. In a class, the Score workbench always has them. */
import { whileOpening } from '../../base/dom/opening.ts';
import { hasClass } from '../../state/class/has-class.ts';
import type { Cell } from '../../widgets/cell/cell.ts';

export function watchContestLink(cell: Cell): void {
  if (hasClass() || !document.querySelector('one-pod-cell[data-contest]')) return;
  const open = (): void => {
    if (location.hash !== '#contest') return;
    removeEventListener('hashchange', open);
    void whileOpening(
      cell.load('the bills', async () =>
        (await import('../../widgets/class/own-bills.tsx')).showOwnBills(cell),
      ),
    );
  };
  addEventListener('hashchange', open);
  open();
}
