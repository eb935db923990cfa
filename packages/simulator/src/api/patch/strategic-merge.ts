/**
 * Strategic merge patch: a merge patch that can also merge lists. Lists of objects are merged by a key, and some lists
 * of strings as sets. Directives (`$patch`, `$retainKeys`, `$setElementOrder/…`, `$deleteFromPrimitiveList/…`) control
 * deletion and order.
 * Source: k8s.io/apimachinery/pkg/util/strategicpatch/patch.go, whose function names this file uses.
 */
import { goText } from '../encoding/go-values.ts';
import { isJsonObject } from '../object.ts';
import { ownValue, setOwn } from '../own-value.ts';
import { PatchError } from './patch-error.ts';

type JsonMap = Record<string, unknown>;

/** Describes how a patch is merged into one object's fields. */
export interface PatchSchema {
  /** Whether the schema comes from a Go type. Custom resources have no Go type. */
  readonly isTyped?: boolean;
  /**
   * Returns the name of the field that identifies a list's items, such as `name` for `containers`.
   * Returns '' if items merge by value, as `finalizers` do, and undefined if a patch replaces the list.
   */
  mergeKey(field: string): string | undefined;
  /** Whether a patch replaces this object as a whole, instead of merging into it. */
  readonly isReplaced?: boolean;
  /** The schema of a field, or of its items if the field is a list. */
  below(field: string): PatchSchema;
}

const SET_ELEMENT_ORDER = '$setElementOrder/';
const DELETE_FROM_PRIMITIVES = '$deleteFromPrimitiveList/';
const directives = /^.(patch$|retainKeys$|setElementOrder\/|deleteFromPrimitiveList\/)/;

/** Applies a patch, or throws a PatchError. The result shares its unchanged parts with `original`. */
export function applyStrategicMergePatch(original: unknown, patch: unknown, schema: PatchSchema): unknown {
  if (!isJsonObject(original) || !isJsonObject(patch)) return patch;
  return mergeMap(original, patch, schema);
}

function mergeMap(original: JsonMap, patch: JsonMap, schema: PatchSchema): JsonMap {
  const directive = patch.$patch;
  if (directive === 'replace') return withoutDirectives({ ...patch, $patch: undefined }) as JsonMap;
  if (directive === 'delete') return {};
  if (directive !== undefined) throw unknownType(patch);
  const merged = retainKeys(original, patch);
  const keys = Object.keys(patch);
  const done = ['$retainKeys'];
  for (const key of keys) {
    if (!key.startsWith(SET_ELEMENT_ORDER)) continue;
    const field = key.slice(SET_ELEMENT_ORDER.length);
    done.push(key);
    if (mergeOrdered(merged, patch, field, patch[key], schema)) done.push(field);
  }
  for (const key of keys) {
    if (done.includes(key)) continue;
    const value = patch[key];
    if (key.startsWith(DELETE_FROM_PRIMITIVES)) {
      const field = key.slice(DELETE_FROM_PRIMITIVES.length);
      if (Array.isArray(merged[field]) && Array.isArray(value)) {
        merged[field] = (merged[field] as unknown[]).filter((item) => !value.includes(item));
      }
    } else if (value === null) {
      delete merged[key];
    } else {
      setOwn(merged, key, mergeValue(ownValue(merged, key), value, schema, key));
    }
  }
  return merged;
}

function mergeValue(original: unknown, value: unknown, schema: PatchSchema, field: string): unknown {
  if (isJsonObject(original) && isJsonObject(value)) {
    const inner = schema.below(field);
    return inner.isReplaced ? withoutDirectives(value) : mergeMap(original, value, inner);
  }
  const mergeKey = schema.mergeKey(field);
  if (!Array.isArray(original) || !Array.isArray(value) || mergeKey === undefined)
    return withoutDirectives(value);
  return mergeSlice(original, value, mergeKey, schema, field);
}

/** Keeps only the keys listed in the patch's `$retainKeys`. Without that list, all keys are kept. */
function retainKeys(original: JsonMap, patch: JsonMap): JsonMap {
  const retained = patch.$retainKeys;
  if (retained === undefined) return { ...original };
  const setKeys = Object.keys(patch).filter((key) => !key.startsWith('$') && patch[key] !== null);
  if (!Array.isArray(retained) || setKeys.some((key) => !retained.includes(key)))
    throw new PatchError('invalid patch format of retainKeys');
  return Object.fromEntries(Object.entries(original).filter(([key]) => retained.includes(key)));
}

/** Merges a list whose patch has a `$setElementOrder` directive. Returns false if the field isn't a list. */
function mergeOrdered(
  merged: JsonMap,
  patch: JsonMap,
  field: string,
  order: unknown,
  schema: PatchSchema,
): boolean {
  const original = merged[field];
  const changes = patch[field];
  if (!Array.isArray(order)) throw new PatchError(`invalid patch format of setElementOrder list`);
  if (original !== undefined && !Array.isArray(original)) return false;
  if (changes !== undefined && !Array.isArray(changes)) return false;
  if (original === undefined && changes === undefined) return false;
  const mergeKey = schema.mergeKey(field) ?? '';
  if (changes && order.length > 0) validateOrder(changes, order, mergeKey);
  let list: unknown[];
  if (!changes) list = original as unknown[];
  else if (!original) list = withoutDirectives(changes) as unknown[];
  else list = mergeValue(original, changes, schema, field) as unknown[];
  merged[field] = normalizeElementOrder(list, order, original ?? [], mergeKey);
  return true;
}

function mergeSlice(
  original: readonly unknown[],
  patch: readonly unknown[],
  mergeKey: string,
  schema: PatchSchema,
  field: string,
): unknown[] {
  if (mergeKey === '') {
    if (original.length > 0 && patch.some((item) => typeof item !== typeof original[0]))
      throw mixed(original, patch);
    return normalizeElementOrder([...new Set([...original, ...patch])], patch, original, '');
  }
  let current = [...original];
  const plain: JsonMap[] = [];
  let replace = false;
  for (const item of patch) {
    if (!isJsonObject(item)) throw mixed(original, patch);
    if (item.$patch === 'delete') {
      if (!Object.hasOwn(item, mergeKey)) throw noMergeKey(item, mergeKey);
      current = current.filter((other) => !sameElement(other, item, mergeKey));
    } else if (item.$patch === 'replace') {
      replace = true;
    } else if (item.$patch === 'merge') {
      throw new PatchError('merging lists cannot yet be specified in the patch');
    } else if (item.$patch !== undefined) {
      throw unknownType(item);
    } else {
      plain.push(item);
    }
  }
  if (replace) return withoutDirectives(plain) as unknown[];
  for (const item of plain) {
    if (!Object.hasOwn(item, mergeKey)) throw noMergeKey(item, mergeKey);
    const at = current.findIndex((other) => sameElement(other, item, mergeKey));
    if (at < 0) current.push(withoutDirectives(item));
    else current[at] = mergeMap(current[at] as JsonMap, item, schema.below(field));
  }
  return normalizeElementOrder(current, plain, original, mergeKey);
}

/**
 * Sorts a merged list. Items that the patch mentions follow the patch's order. The rest keep their order from
 * the stored list (`serverOrder`).
 */
function normalizeElementOrder(
  merged: readonly unknown[],
  patchOrder: readonly unknown[],
  serverOrder: readonly unknown[],
  mergeKey: string,
): unknown[] {
  const position = (list: readonly unknown[], item: unknown): number =>
    list.findIndex((other) => sameElement(other, item, mergeKey));
  const placed = merged.map((item) => ({
    item,
    inPatch: position(patchOrder, item),
    onServer: position(serverOrder, item),
  }));
  const right = placed.filter(({ inPatch }) => inPatch >= 0).sort((a, b) => a.inPatch - b.inPatch);
  const left = placed.filter(({ inPatch }) => inPatch < 0).sort((a, b) => a.onServer - b.onServer);
  const result: unknown[] = [];
  for (const { item, onServer } of right) {
    while (left[0] && left[0].onServer >= 0 && left[0].onServer < onServer) result.push(left.shift()?.item);
    result.push(item);
  }
  for (const { item } of left) result.push(item);
  return result;
}

function validateOrder(patch: readonly unknown[], order: readonly unknown[], mergeKey: string): void {
  let at = 0;
  for (const item of patch) {
    if (isJsonObject(item) && item.$patch !== undefined) continue;
    if (mergeKey !== '' && isJsonObject(item) && !Object.hasOwn(item, mergeKey))
      throw noMergeKey(item, mergeKey);
    while (at < order.length && !sameElement(order[at], item, mergeKey)) at++;
    if (at++ === order.length) {
      throw new PatchError(
        `The order in patch list:\n${goText(patch)}\n doesn't match $setElementOrder list:\n${goText(order)}\n`,
      );
    }
  }
}

const sameElement = (a: unknown, b: unknown, mergeKey: string): boolean =>
  isJsonObject(a) && isJsonObject(b) ? mergeKey !== '' && a[mergeKey] === b[mergeKey] : a === b;

/** Removes merge instructions such as `$patch` from a new value, so that they aren't stored as data. */
function withoutDirectives(value: unknown): unknown {
  if (Array.isArray(value)) {
    return value.filter((item) => !(isJsonObject(item) && item.$patch === 'delete')).map(withoutDirectives);
  }
  if (!isJsonObject(value)) return value;
  const plain: JsonMap = {};
  for (const key in value) {
    const item = value[key];
    if (item !== null && !(key[0] === '$' && directives.test(key)))
      setOwn(plain, key, withoutDirectives(item));
  }
  return plain;
}

const unknownType = (patch: JsonMap): PatchError =>
  new PatchError(`unknown patch type: ${goText(patch.$patch)} in map: ${goText(patch)}`);

const mixed = (...lists: (readonly unknown[])[]): PatchError =>
  new PatchError(`list element types are not identical: ${goText(lists)}`);

const noMergeKey = (item: JsonMap, mergeKey: string): PatchError =>
  new PatchError(`map: ${goText(item)} does not contain declared merge key: ${mergeKey}`);
