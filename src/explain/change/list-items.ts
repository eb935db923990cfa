/** Identifies the items of an object's lists, so that inserting one item doesn't seem to change the others. */

/**
 * The fields that identify an item, for the lists whose merge key isn't `name`. The first that's set counts.
 * The engine's patch-schema.ts knows all merge keys, but needs tables that are too large for a page.
 */
const mergeKeys: ReadonlyMap<string, readonly string[]> = new Map([
  ['volumeMounts', ['mountPath']],
  ['volumeDevices', ['devicePath']],
  ['ports', ['containerPort', 'port']],
  ['hostAliases', ['ip']],
  ['topologySpreadConstraints', ['topologyKey']],
  // Kubernetes has no merge key for these lists.
  ['tolerations', ['key', 'operator']],
  ['taints', ['key']],
]);

/**
 * Returns the items of the list `field` by their merge keys, or by index if they have none. Duplicate keys
 * get trailing spaces to make them unique.
 */
export function indexByMergeKey(field: string, list: readonly unknown[]): Map<string, unknown> {
  const items = new Map<string, unknown>();
  for (const [index, item] of list.entries()) {
    const values = (mergeKeys.get(field) ?? ['name']).map(
      (name) => (item as Record<string, unknown> | null)?.[name],
    );
    let key = String(values.find((value) => value !== undefined) ?? index);
    while (items.has(key)) key += ' ';
    items.set(key, item);
  }
  return items;
}
