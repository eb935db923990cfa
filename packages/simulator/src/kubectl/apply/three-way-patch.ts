/**
 * The strategic merge patch of `kubectl apply`. It sets the fields where the file differs from the live object, and
 * deletes those removed since the last apply.
 * Source: k8s.io/apimachinery/pkg/util/strategicpatch, `CreateThreeWayMergePatch`.
 */
import { deepEqual, isJsonObject } from '../../api/object.ts';
import { ownValue, setOwn } from '../../api/own-value.ts';
import type { PatchSchema } from '../../api/patch/strategic-merge.ts';
import { sortedRecord } from '../../api/sorted-keys.ts';
import type { Json } from '../cmd/records.ts';

/**
 * Returns the patch with sorted keys. It's empty if nothing has to change. For a two-way patch, as in `kubectl edit`,
 * pass the same object as `original` and `current`.
 */
export function threeWayPatch(original: unknown, modified: unknown, current: unknown, schema: PatchSchema) {
  return patchMap(isJsonObject(original) ? original : {}, modified as Json, current as Json, schema);
}

function patchMap(original: Json, modified: Json, current: Json, schema: PatchSchema): Json {
  const patch: Record<string, unknown> = {};
  for (const key of Object.keys(original)) if (!Object.hasOwn(modified, key)) setOwn(patch, key, null);
  for (const [key, wanted] of Object.entries(modified)) {
    const [before, now] = [ownValue(original, key), ownValue(current, key)];
    if (isJsonObject(wanted) && isJsonObject(now)) {
      const inner = schema.below(key);
      // kubectl sends a replaced object even if it's unchanged, so `apply` always says `configured` for a budget.
      if (inner.isReplaced) {
        setOwn(patch, key, wanted);
        continue;
      }
      const nested = patchMap(isJsonObject(before) ? before : {}, wanted, now, inner);
      const retained = withRetainKeys(key, nested, wanted, now, schema);
      if (Object.keys(retained).length > 0) setOwn(patch, key, retained);
    } else if (Array.isArray(wanted) && Array.isArray(now)) {
      patchList(patch, key, Array.isArray(before) ? before : [], wanted, now, schema);
    } else if (!deepEqual(wanted, now)) {
      setOwn(patch, key, wanted);
    }
  }
  return sortedRecord(patch);
}

const isEmpty = (patch: Json): boolean => Object.keys(patch).length === 0;

/**
 * The fields that are unions. Their patches list the keys to keep in `$retainKeys`, so that the server drops
 * the other variant's keys.
 */
const unions = ['strategy', 'volumes', 'resourceClaims'];

function withRetainKeys(key: string, patch: Json, modified: Json, current: Json, schema: PatchSchema): Json {
  const kept = Object.keys(modified).filter((name) => modified[name] !== null);
  const matters =
    Object.keys(patch).length > 0 || Object.keys(current).some((name) => !Object.hasOwn(modified, name));
  return unions.includes(key) && schema.isTyped && kept.length > 0 && matters
    ? { $retainKeys: kept.sort(), ...patch }
    : patch;
}

function patchList(
  patch: Record<string, unknown>,
  key: string,
  original: readonly unknown[],
  modified: readonly unknown[],
  current: readonly unknown[],
  schema: PatchSchema,
): void {
  const mergeKey = schema.mergeKey(key);
  if (mergeKey === undefined) {
    if (!deepEqual(modified, current)) setOwn(patch, key, modified);
    return;
  }
  if (mergeKey === '') {
    const added = modified.filter((item) => !current.includes(item));
    const removed = original.filter((item) => !modified.includes(item));
    if (removed.length > 0) patch[`$deleteFromPrimitiveList/${key}`] = removed;
    if (added.length + removed.length > 0) patch[`$setElementOrder/${key}`] = modified;
    if (added.length > 0) setOwn(patch, key, added);
    return;
  }
  // Returns the items that share an item's merge key, such as port 53 for TCP and for UDP. They're paired up
  // from the end, because Go's sort reverses such items.
  const withSameKey = (items: readonly unknown[], { [mergeKey]: name }: Json): Json[] =>
    (items as readonly Json[]).filter((item) => item?.[mergeKey] === name).reverse();
  // An empty item of a YAML list is null.
  const wanted = modified.map((item) => (item ?? {}) as Json);
  const removed = (original as readonly Json[])
    .filter(
      (item) =>
        isJsonObject(item) && withSameKey(original, item).indexOf(item) >= withSameKey(wanted, item).length,
    )
    .map((item): Json => ({ $patch: 'delete', [mergeKey]: item[mergeKey] }));
  const below = schema.below(key);
  const changesTo = (first: Json): Json[] => {
    const [before, now] = [withSameKey(original, first), withSameKey(current, first)];
    const changes = withSameKey(wanted, first).flatMap((item, position) => {
      const live = now[position];
      if (!live) return [item];
      const change = withRetainKeys(
        key,
        patchMap(before[position] ?? {}, item, live, below),
        item,
        live,
        schema,
      );
      return isEmpty(change) ? [] : [sortedRecord({ ...change, [mergeKey]: item[mergeKey] })];
    });
    // As in kubectl, a change is merged into the first deletion with the same key. If that's a `$patch:
    // delete` directive, the change is lost.
    const directive = withSameKey(removed, first).at(-1);
    const losesNoField = (item: Json, position: number) =>
      isEmpty(patchMap(before[position] ?? {}, item, item, below));
    if (!directive || original === current || !withSameKey(wanted, first).every(losesNoField)) return changes;
    removed[removed.indexOf(directive)] = sortedRecord(Object.assign({}, directive, ...changes));
    return [];
  };
  const changes = wanted.filter((item) => withSameKey(wanted, item).at(-1) === item).flatMap(changesTo);
  const order = (items: readonly unknown[]): unknown[] => items.map((item) => (item as Json)[mergeKey]);
  if (changes.length + removed.length === 0 && deepEqual(order(wanted), order(current))) return;
  patch[`$setElementOrder/${key}`] = wanted.map((item) => ({ [mergeKey]: item[mergeKey] }));
  if (changes.length + removed.length > 0) setOwn(patch, key, [...changes, ...removed]);
}

/** Whether two patches give one field different values. Source: `MergingMapsHaveConflicts`. */
export function patchesConflict(left: unknown, right: unknown, schema: PatchSchema): boolean {
  if (!isJsonObject(left) || !isJsonObject(right)) return !deepEqual(left, right);
  return Object.keys(left).some((key) => {
    if (!Object.hasOwn(right, key) || key.startsWith('$')) return false;
    const [ours, theirs, mergeKey] = [left[key], right[key], schema.mergeKey(key)];
    const differ = (a: unknown, b: unknown): boolean => patchesConflict(a, b, schema.below(key));
    if (!mergeKey || !Array.isArray(ours) || !Array.isArray(theirs)) return differ(ours, theirs);
    return ours.some((item) =>
      theirs.some((other) => other?.[mergeKey] === item?.[mergeKey] && differ(item, other)),
    );
  });
}
