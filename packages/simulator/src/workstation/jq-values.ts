/** JSON values as jq compares and prints them. */
import { sortedKeys } from '../api/encoding/go-values.ts';
import { withSortedKeys } from '../api/sorted-keys.ts';

export type Json = unknown;

const ranks = ['null', 'false', 'true', 'number', 'string', 'array', 'object'];

export function typeOf(value: Json): string {
  if (value === null || value === undefined) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}

const rankOf = (value: Json): number =>
  ranks.indexOf(typeof value === 'boolean' ? String(value) : typeOf(value));

/** Compares two values in jq's order: null, false, true, numbers, strings, arrays, objects. */
export function compare(a: Json, b: Json): number {
  const byRank = rankOf(a) - rankOf(b);
  if (byRank !== 0) return byRank;
  if (Array.isArray(a) && Array.isArray(b)) {
    for (const [index, item] of a.entries()) {
      if (index >= b.length) return 1;
      const order = compare(item, b[index]);
      if (order !== 0) return order;
    }
    return a.length - b.length;
  }
  if (typeOf(a) === 'object') {
    const [first, second] = [a, b] as [Record<string, Json>, Record<string, Json>];
    const values = (object: Record<string, Json>): Json[] => sortedKeys(object).map((key) => object[key]);
    return compare(sortedKeys(first), sortedKeys(second)) || compare(values(first), values(second));
  }
  return (a as number) < (b as number) ? -1 : (a as number) > (b as number) ? 1 : 0;
}

export const textOf = (value: Json): string => (typeof value === 'string' ? value : JSON.stringify(value));

/** Formats a value as JSON. An empty `indent` puts it on one line. */
export function formatJson(value: Json, indent: string, sortsKeys: boolean): string {
  return JSON.stringify(sortsKeys ? withSortedKeys(value) : value, null, indent);
}
