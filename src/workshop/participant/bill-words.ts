/** A bill in words, the same for participants and the instructor. */
import type { Bill } from '../protocol/bill.ts';

export const billParts: readonly { readonly part: keyof Bill; readonly words: string }[] = [
  { part: 'nodes', words: 'nodes in use' },
  { part: 'pods', words: 'Pods without a node' },
  { part: 'zones', words: 'apps in one zone' },
];

export const BILL_RULES =
  'You pay for each node in use. A Pod without a node costs twice the highest node price, and an app in one zone costs half that price.';

/** The busy day's picture has the nodes' prices in dollars, too. */
export const inDollars = (amount: number): string => `$${amount.toFixed(2)}`;

/** Such as "$14.00 for nodes in use and $4.50 for apps in one zone". */
export const partsInWords = (bill: Bill): string =>
  new Intl.ListFormat('en').format(
    billParts
      .filter(({ part }) => part === 'nodes' || bill[part] > 0)
      .map(({ part, words }) => `${inDollars(bill[part])} for ${words}`),
  );
