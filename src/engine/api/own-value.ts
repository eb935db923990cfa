/** Looks up a key that a reader has chosen. `table[key]` would also find what every object inherits, such as `constructor`. */
export const ownValue = <T>(table: Readonly<Record<string, T>> | undefined, key: string): T | undefined =>
  table && Object.hasOwn(table, key) ? table[key] : undefined;

/** Sets a key that a reader has chosen. For `__proto__`, `table[key] = value` would set the prototype instead. */
export function setOwn<T>(table: Record<string, T>, key: string, value: NoInfer<T>): void {
  if (key !== '__proto__') table[key] = value;
  else Object.defineProperty(table, key, { value, writable: true, enumerable: true, configurable: true });
}
