/** Builds the link from the picture to the card's list of affected steps, which a phone has below the code. */

import type { EditSummary } from '../../../../explain/change/later-steps/edit-summary.ts';
import type { RunName } from '../../../pictures/close-ups/step-top.tsx';

export function buildRowLink({ earlier, later }: EditSummary): RunName['link'] {
  const count = [...earlier, ...later].reduce((sum, { step, lastStep }) => sum + lastStep - step + 1, 0);
  if (count === 0) return undefined;
  return { label: count === 1 ? '1 other step changes' : `${count} other steps change`, press: showRow };
}

function showRow(): void {
  const row = document.querySelector('one-pod-cell .step-row');
  row?.querySelector<HTMLElement>('button')?.focus({ preventScroll: true });
  row?.scrollIntoView({ block: 'end' });
}
