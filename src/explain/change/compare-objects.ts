/** Compares two versions of an object. List items are matched by merge key, so an insertion is one change. */
import { deepEqual } from '@one-pod/simulator/api/object.ts';

/** A field or list item that differs between two versions. */
export interface Difference {
  /** The field's name, or the item's key from `keyedEntries`. */
  readonly key: string;
  readonly before: unknown;
  readonly after: unknown;
  /** The differences inside. It's empty for a scalar, and for a list that's only reordered. */
  readonly inner: readonly Difference[];
}

/** Lists the entries that differ, apart from `managedFields`. `field` is the name of the compared value. */
export function compareObjects(before: unknown, after: unknown, field = ''): Difference[] {
  const [old, now] = [keyedEntries(before, field), keyedEntries(after, field)];
  return [...new Set([...now.keys(), ...old.keys()])].flatMap((key) => {
    const [from, to] = [old.get(key), now.get(key)];
    if (key === 'managedFields' || deepEqual(from, to)) return [];
    return { key, before: from, after: to, inner: compareObjects(from, to, key) };
  });
}

/**
 * The fields that identify an item, for the lists that don't use `name` or `key`. The first that's set counts.
 * The engine's patch-schema.ts knows all merge keys, but needs tables that are too large for a page.
 */
const mergeKeys: ReadonlyMap<string, readonly string[]> = new Map([
  ['volumeMounts', ['mountPath']],
  ['volumeDevices', ['devicePath']],
  ['ports', ['containerPort', 'port']],
  ['hostAliases', ['ip']],
  ['topologySpreadConstraints', ['topologyKey']],
  // Kubernetes has no merge key for this list.
  ['tolerations', ['key', 'operator']],
]);

export const isObjectOrArray = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

/**
 * Returns an object's fields, or the items of the list `field` by their merge keys. A scalar item is its own
 * key, and an item without a merge key has its index. Duplicate keys get trailing spaces to make them unique.
 */
export function keyedEntries(value: unknown, field = ''): Map<string, unknown> {
  if (!Array.isArray(value)) return new Map(isObjectOrArray(value) ? Object.entries(value) : []);
  const names = mergeKeys.get(field) ?? ['name', 'key'];
  const items = new Map<string, unknown>();
  for (const [index, item] of value.entries()) {
    const candidates = isObjectOrArray(item) ? names.map((name) => item[name]) : [item];
    let key = String(candidates.find((each) => each !== undefined) ?? index);
    while (items.has(key)) key += ' ';
    items.set(key, item);
  }
  return items;
}
