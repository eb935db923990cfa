/**
 * Looks up an untrusted key. Unlike `table[key]`, this ignores inherited properties such as `constructor`.
 */
export const ownValue = <T>(table: Readonly<Record<string, T>> | undefined, key: string): T | undefined =>
  table && Object.hasOwn(table, key) ? table[key] : undefined;

/** Sets an untrusted key. For `__proto__`, `table[key] = value` would set the prototype instead. */
export function setOwn<T>(table: Record<string, T>, key: string, value: NoInfer<T>): void {
  if (key !== '__proto__') table[key] = value;
  else Object.defineProperty(table, key, { value, writable: true, enumerable: true, configurable: true });
}
