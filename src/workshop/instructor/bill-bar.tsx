/** Draws a contest bill as a stacked bar (node prices and two kinds of fines), and the bar's legend. */
import type { VNode } from 'preact';
import { billParts, describeBill } from '../participant/bill-text.ts';
import { type Bill, totalOf } from '../protocol/bill.ts';

/**
 * Returns the amount that fills a bar: the highest bill, capped at twice the default scheduler's. Without the
 * cap, a plugin that refuses every Pod would make the other bars tiny.
 */
export const fullBarAmount = (bills: readonly Bill[], defaultBill: Bill): number =>
  Math.min(2 * totalOf(defaultBill), Math.max(...bills.map(totalOf))) || 1;

export const BillBar = ({ bill, full }: { readonly bill: Bill; readonly full: number }): VNode => (
  <span class="bill-bar" role="img" aria-label={describeBill(bill)} title={describeBill(bill)}>
    {billParts.map(({ part }) => (
      <span key={part} data-bill={part} style={{ inlineSize: `${(100 * bill[part]) / full}%` }} />
    ))}
  </span>
);

export const BillLegend = (): VNode => (
  <p class="bill-legend">
    {billParts.map(({ part, label }) => (
      <span key={part}>
        <span data-bill={part} /> {label}
      </span>
    ))}
  </p>
);
