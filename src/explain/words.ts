/** Formats numbers, lists and code for use in sentences, such as "3 nodes" or "`a` and `b`". */
import { formatList } from '@one-pod/simulator/display/listed.ts';

export { formatList };

export const code = (text: string | number = ''): string => `\`${text}\``;

export const count = (amount: number, noun: string): string =>
  `${amount.toLocaleString('en-US')} ${noun}${amount === 1 ? '' : 's'}`;

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const withPeriod = (text: string): string => text.replace(/[^.!?]$/, '$&.');

/** Formats a noun with names, such as "the label `a`" or "the labels `a` and `b`". */
export const formatNamed = (noun: string, names: readonly string[]): string =>
  `the ${noun}${names.length === 1 ? '' : 's'} ${formatList(names.map(code))}`;
