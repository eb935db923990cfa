/** Looks up a key that a reader has chosen. `table[key]` would also find what every object inherits, such as `constructor`. */
export const ownValue = <T>(table: Readonly<Record<string, T>> | undefined, key: string): T | undefined =>
  table && Object.hasOwn(table, key) ? table[key] : undefined;
