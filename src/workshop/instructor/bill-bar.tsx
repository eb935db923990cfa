/** A bill as a bar in its three parts, and the legend for those parts. */
import type { VNode } from 'preact';
import { billParts, partsInWords } from '../participant/bill-words.ts';
import { type Bill, totalOf } from '../protocol/bill.ts';

/** The amount of a full bar. A plugin that refuses every Pod is cut off, because it would make the other bars tiny. */
export const fullBarOf = (bills: readonly Bill[], standard: Bill): number =>
  Math.min(2 * totalOf(standard), Math.max(...bills.map(totalOf))) || 1;

export const BillBar = ({ bill, full }: { readonly bill: Bill; readonly full: number }): VNode => (
  <span class="bill-bar" role="img" aria-label={partsInWords(bill)} title={partsInWords(bill)}>
    {billParts.map(({ part }) => (
      <span key={part} data-bill={part} style={{ inlineSize: `${(100 * bill[part]) / full}%` }} />
    ))}
  </span>
);

export const BillLegend = (): VNode => (
  <p class="bill-legend">
    {billParts.map(({ part, words }) => (
      <span key={part}>
        <span data-bill={part} /> {words}
      </span>
    ))}
  </p>
);
