/** Sorts and filters plain objects, so that they're printed and sent the way Go would do it. */

export type Json = Readonly<Record<string, unknown>>;
export type StringMap = Readonly<Record<string, string>>;

/** Leaves out the fields that are undefined, false, 0, '' or an empty array, like Go's `omitempty`. */
export function omitEmpty<T extends object>(fields: T) {
  const entries = Object.entries(fields).filter(([, value]) => (Array.isArray(value) ? value.length : value));
  return Object.fromEntries(entries) as { [Key in keyof T]?: Exclude<T[Key], undefined | false> };
}

/** A sorted copy of `items`. Items with the same key keep their order. */
export const sortByKey = <T>(items: Iterable<T>, key: (item: T) => string): T[] =>
  [...items].sort((a, b) => Number(key(a) > key(b)) - Number(key(a) < key(b)));

export const sortedEntries = <T>(record: Readonly<Record<string, T>> | undefined): [string, T][] =>
  sortByKey(Object.entries(record ?? {}), ([key]) => key);
