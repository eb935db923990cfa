/** Labels and formatting for the contest's bills, shared by the participants' and the instructor's pages. */

import { formatList } from '@one-pod/simulator/display/listed.ts';
import type { Bill } from '../protocol/bill.ts';

export const billParts: readonly { readonly part: keyof Bill; readonly label: string }[] = [
  { part: 'nodes', label: 'nodes in use' },
  { part: 'pods', label: 'Pods without a node' },
  { part: 'zones', label: 'apps in one zone' },
];

export const BILL_RULES =
  'You pay for each node in use. A Pod without a node costs twice the highest node price, and an app in one zone costs half the highest price.';

/** Formats an amount in dollars, to match the node prices in the workbench's picture. */
export const formatDollars = (amount: number): string => `$${amount.toFixed(2)}`;

const ordinalSuffixes: Readonly<Record<string, string>> = { one: 'st', two: 'nd', few: 'rd' };

/** Formats a place in the ranking: 3 becomes "3rd". */
export const formatOrdinal = (place: number): string =>
  place + (ordinalSuffixes[new Intl.PluralRules('en', { type: 'ordinal' }).select(place)] ?? 'th');

/** Describes a bill's parts, such as "$14.00 for nodes in use and $4.50 for apps in one zone". */
export const describeBill = (bill: Bill): string =>
  formatList(
    billParts
      .filter(({ part }) => part === 'nodes' || bill[part] > 0)
      .map(({ part, label }) => `${formatDollars(bill[part])} for ${label}`),
  );
