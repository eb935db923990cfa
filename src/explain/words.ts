/** Formats numbers, lists and code for use in sentences, such as "3 nodes" or "`a` and `b`". */

export const code = (text: string | number = ''): string => `\`${text}\``;

export const count = (amount: number, noun: string): string =>
  `${amount.toLocaleString('en-US')} ${noun}${amount === 1 ? '' : 's'}`;

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const withPeriod = (text: string): string => text.replace(/[^.!?]$/, '$&.');

/** Joins items as "a, b and c". A long list is cut after `most` items, as in "a, b and 3 more". */
export function formatList(items: readonly string[], conjunction = 'and', most = 4): string {
  const rest = items.length - most;
  const shown = rest > 1 ? [...items.slice(0, most), `${rest.toLocaleString('en-US')} more`] : items;
  return shown.length < 2
    ? shown.join('')
    : `${shown.slice(0, -1).join(', ')} ${conjunction} ${shown.at(-1)}`;
}

/** Formats a noun with names, such as "the label `a`" or "the labels `a` and `b`". */
export const formatNamed = (noun: string, names: readonly string[]): string =>
  `the ${noun}${names.length === 1 ? '' : 's'} ${formatList(names.map(code))}`;
