/**
 * Copies an object for a hook, and reports each field that the hook reads and the object lacks.
 * `structuredClone` refuses a Proxy, so only the copy's prototypes are proxies. Reads of existing fields never get there.
 */
import { isJsonObject } from '../../api/object.ts';
import { DRAFT } from '../../apiserver/admission/patched.ts';

/** Keys that `JSON.stringify` and `await` look for, which don't count as the hook's reads. */
const PROBES = ['toJSON', 'then'];

/**
 * Watches one field path, such as `metadata.labels`, in all objects that a hook gets. List items share their
 * list's path.
 */
export class WatchedField {
  readonly #keys: readonly string[];
  readonly #onMiss: (keys: readonly string[]) => void;
  readonly #fields = new Map<string, WatchedField>();
  readonly #prototype: object;

  constructor(onMiss: (keys: readonly string[]) => void, keys: readonly string[] = []) {
    this.#keys = keys;
    this.#onMiss = onMiss;
    const has = (plain: object, key: string | symbol): boolean => {
      if (key in plain) return true;
      if (typeof key === 'string' && !PROBES.includes(key)) onMiss([...keys, key]);
      return false;
    };
    const get = (plain: object, key: string | symbol, copy: object): unknown => {
      if (key === DRAFT) return this.copy(copy, true);
      return has(plain, key) ? Reflect.get(plain, key, copy) : undefined;
    };
    this.#prototype = new Proxy({}, { has, get });
  }

  /**
   * Returns a deep copy that reports reads of missing fields. It's frozen like the original, unless `isDraft`
   * is set.
   */
  copy<T>(value: T, isDraft = false): T {
    let copy: unknown = value;
    if (Array.isArray(value)) copy = value.map((item) => this.copy(item, isDraft));
    else if (isJsonObject(value)) {
      const fields: Record<string, unknown> = { ...value };
      for (const [key, field] of Object.entries(fields))
        if (typeof field === 'object') fields[key] = this.#field(key).copy(field, isDraft);
      copy = Object.setPrototypeOf(fields, this.#prototype);
    }
    return (!isDraft && Object.isFrozen(value) ? Object.freeze(copy) : copy) as T;
  }

  #field(key: string): WatchedField {
    const field = this.#fields.get(key) ?? new WatchedField(this.#onMiss, [...this.#keys, key]);
    this.#fields.set(key, field);
    return field;
  }
}
