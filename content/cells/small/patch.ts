import { unsupported } from './status.ts';

type Fields = Record<string, unknown>;

/** In these lists, this field tells the items apart. */
const mergeKeys = new Map([
  ['containers', 'name'],
  ['env', 'name'],
  ['ports', 'containerPort'],
]);
/** A strategic patch has the whole of these lists. */
const wholeLists = ['command', 'args', 'tolerations'];

/**
 * Returns a copy with the patch's fields. `null` removes one.
 * A strategic patch, from `kubectl apply`, also merges lists.
 */
export function patched<Old>(
  old: Old | undefined,
  patch: object,
  isStrategic: boolean,
): Old {
  const fields = new Map(Object.entries(old ?? {}));
  for (const [key, value] of Object.entries(patch)) {
    const before = fields.get(key);
    if (isStrategic && key.startsWith('$')) {
      if (!key.startsWith('$setElementOrder/'))
        unsupported(`${key} in a patch. Use kubectl replace`);
    } else if (value === null) fields.delete(key);
    else if (typeof value !== 'object') fields.set(key, value);
    else if (!Array.isArray(value))
      fields.set(key, patched(before, value, isStrategic));
    else if (isStrategic && Array.isArray(before))
      fields.set(key, merged(key, before, value));
    else fields.set(key, value);
  }
  return Object.fromEntries(fields) as Old;
}

function merged(name: string, old: Fields[], patch: Fields[]) {
  if (wholeLists.includes(name)) return patch;
  const key =
    mergeKeys.get(name) ??
    unsupported(`patching ${name}. Use kubectl replace`);
  const items = new Map(old.map((item) => [item[key], item]));
  for (const item of patch) {
    const id = item[key];
    if (item['$patch'] === 'delete') items.delete(id);
    else items.set(id, patched(items.get(id), item, true));
  }
  return [...items.values()];
}
