/** The bill of a participant's plugin, below step 14's code. It follows each edit. */
import type { ReadonlySignal } from '@preact/signals';
import type { VNode } from 'preact';
import { meanBillOf, totalOf } from '../../../explain/questions/bill.ts';
import { comparisonOf } from '../../../explain/questions/comparison.ts';
import { firstError, type PageRun } from '../../state/run/run.ts';
import { BILL_RULES, inDollars, partsInWords } from './bill-words.ts';

export function OwnBill({ run }: { readonly run: ReadonlySignal<PageRun | undefined> }): VNode {
  const comparison = run.value && comparisonOf(run.value);
  if (comparison?.repeats === undefined) {
    const advice = firstError(run.value) ? 'Fix the error' : 'Run the busy day';
    return <p class="class-bill">{advice} to see your bill.</p>;
  }
  const bill = meanBillOf(comparison, 'with');
  const standard = totalOf(meanBillOf(comparison, 'without'));
  return (
    <details class="class-bill">
      <summary>
        <b>Your bill is {inDollars(totalOf(bill))} a day:</b> {partsInWords(bill)}. The default scheduler pays{' '}
        {inDollars(standard)}.
      </summary>
      {BILL_RULES} In the ranking, the lowest bill wins.
    </details>
  );
}
