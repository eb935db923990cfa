/** Sorts by character code (`Z` before `a`), which is the order in which Go prints a map's keys. */
import { isJsonObject } from './object.ts';

/** A sorted copy of `items`. Items with the same key keep their order. */
export const sortByKey = <T>(items: Iterable<T>, key: (item: T) => string): T[] =>
  [...items].sort((a, b) => Number(key(a) > key(b)) - Number(key(a) < key(b)));

export const sortedEntries = <T>(record: Readonly<Record<string, T>> | undefined): [string, T][] =>
  sortByKey(Object.entries(record ?? {}), ([key]) => key);

/** Copies an object with its keys sorted. Nested objects keep their order. */
export const sortedRecord = <T>(record: Readonly<Record<string, T>>): Record<string, T> =>
  Object.fromEntries(sortedEntries(record));

/** Copies a value with its keys sorted at every level. */
export function withSortedKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withSortedKeys);
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(sortedEntries(value).map(([key, each]) => [key, withSortedKeys(each)]));
}
