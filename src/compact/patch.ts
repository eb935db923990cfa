import { unsupported } from './status.ts';

type Fields = Record<string, unknown>;

/** In these lists, this field tells the items apart. */
const mergeKeys = new Map([
  ['containers', 'name'],
  ['env', 'name'],
  ['ports', 'containerPort'],
]);
/** A strategic patch has the whole of these lists. */
const wholeLists = ['command', 'args', 'taints', 'tolerations'];

/**
 * Returns a copy with the patch's fields. For example,
 * `{ a: 1, b: 2 }` with `{ a: null, c: 3 }` becomes
 * `{ b: 2, c: 3 }`.
 *
 * A list is replaced, unless the patch is "strategic". That
 * kind can change one container, and leave the others alone.
 */
export function patched<Old>(
  old: Old | undefined,
  patch: object,
  isStrategic: boolean,
): Old {
  const fields = new Map(Object.entries(old ?? {}));
  for (const [key, value] of Object.entries(patch)) {
    // A `$` starts an instruction. We can skip one about order.
    if (isStrategic && key.startsWith('$setElementOrder/'))
      continue;
    if (isStrategic && key.startsWith('$'))
      unsupported(`${key} in a patch. Use kubectl replace`);

    const before = fields.get(key);
    const isList = Array.isArray(value);
    if (value === null) fields.delete(key);
    else if (isList && isStrategic && Array.isArray(before))
      fields.set(key, merged(key, before, value));
    else if (!isList && typeof value === 'object')
      fields.set(key, patched(before, value, isStrategic));
    else fields.set(key, value);
  }
  return Object.fromEntries(fields) as Old;
}

/** Patches each item of a list, such as each container. */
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
