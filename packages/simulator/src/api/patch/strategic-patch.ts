/**
 * Makes the strategic merge patch that turns one Pod status into another.
 * Source: k8s.io/apimachinery/pkg/util/strategicpatch, `CreateTwoWayMergePatch`.
 */
import { deepEqual, isJsonObject } from '../object.ts';
import { sortedRecord } from '../sorted-keys.ts';
import { statusMergeKeys } from './status-merge-keys.ts';

type Json = Record<string, unknown>;

/** Returns the patch from `before` to `after`, with sorted keys. It's empty if nothing has changed. */
export function createStatusPatch(before: unknown, after: unknown): Json {
  return difference(before as Json, after as Json);
}

function difference(before: Json, after: Json): Json {
  const patch: Json = {};
  for (const key in before) if (after[key] === undefined) patch[key] = null;
  for (const key in after) {
    const old = before[key];
    const wanted = after[key];
    if (wanted !== undefined && deepEqual(old, wanted)) continue;
    const mergeKey = statusMergeKeys[key];
    if (wanted === undefined) patch[key] = null;
    else if (mergeKey && Array.isArray(old) && Array.isArray(wanted))
      patchList(patch, key, mergeKey, old, wanted);
    else if (isJsonObject(old) && isJsonObject(wanted)) patch[key] = difference(old, wanted);
    else patch[key] = wanted;
  }
  return sortedRecord(patch);
}

/** Adds a list's changed, new and deleted items to the patch. `$setElementOrder` records the list's order. */
function patchList(patch: Json, key: string, mergeKey: string, before: Json[], after: Json[]): void {
  const named = (item: Json, fields: Json = {}): Json => {
    fields[mergeKey] = item[mergeKey];
    return fields;
  };
  const items: Json[] = [];
  for (const item of after) {
    const old = before.find((candidate) => candidate[mergeKey] === item[mergeKey]);
    const changes = old && difference(old, item);
    if (!changes) items.push(item);
    else if (Object.keys(changes).length > 0) items.push(sortedRecord(named(item, changes)));
  }
  for (const old of before)
    if (!after.some((item) => item[mergeKey] === old[mergeKey])) items.push(named(old, { $patch: 'delete' }));
  patch[`$setElementOrder/${key}`] = after.map((item) => named(item));
  if (items.length > 0) patch[key] = items;
}
