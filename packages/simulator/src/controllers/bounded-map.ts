/**
 * A size-limited Map that evicts the least recently set key. Source: client-go tools/record,
 * `maxLruCacheEntries`.
 */
const KEYS_MAX = 4_096;

export class BoundedMap<V> extends Map<string, V> {
  override set(key: string, value: V): this {
    this.delete(key);
    if (this.size === KEYS_MAX) this.delete(this.keys().next().value as string);
    return super.set(key, value);
  }
}
