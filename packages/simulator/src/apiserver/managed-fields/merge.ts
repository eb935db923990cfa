/**
 * Merges the object sent in a server-side apply (the configuration) into a stored object, and removes fields.
 * Source: sigs.k8s.io/structured-merge-diff/v6/typed/merge.go, remove.go.
 */
import { setOwn } from '../../api/own-value.ts';
import { type FieldSet, fieldElement } from './field-set.ts';
import {
  entriesOf,
  fieldPairs,
  fieldSchema,
  isEmptyValue,
  isLeaf,
  itemElement,
  itemSchema,
  listOf,
  type Schema,
  shapeOf,
} from './schema.ts';

/**
 * Merges two values. The configuration wins where both set a field. List items keep the object's order unless
 * the configuration reorders them. Returns undefined if the result is empty.
 */
export function mergeValues(schema: Schema, object: unknown, configuration: unknown): unknown {
  if (isLeaf(schema, object, configuration)) return configuration === undefined ? object : configuration;
  return (shapeOf(schema) === 'map' ? mergeMaps : mergeLists)(schema, object, configuration);
}

function mergeMaps(schema: Schema, object: unknown, configuration: unknown): unknown {
  const out: Record<string, unknown> = {};
  for (const { key, field, left, right } of fieldPairs(schema, object, configuration)) {
    const value = mergeValues(field, left, right);
    if (value !== undefined) setOwn(out, key, value);
  }
  return isEmptyValue(out) ? undefined : out;
}

function mergeLists(schema: Schema, object: unknown, configuration: unknown): unknown {
  const [left, right] = [listOf(object), listOf(configuration)];
  const [leftElements, rightElements] = [left, right].map((list) =>
    list.map((item) => itemElement(schema, item)),
  ) as [string[], string[]];
  // If the object has several items with the same key, none of them is merged with the configuration's.
  const liveItems = new Map<string, unknown>();
  for (const [index, element] of leftElements.entries())
    liveItems.set(element, liveItems.has(element) ? null : left[index]);
  const configItems = new Map(rightElements.map((element, index) => [element, right[index]]));
  const items = itemSchema(schema);
  const shared = rightElements.filter((element) => liveItems.has(element));
  const done = new Set<string>();
  const out: unknown[] = [];
  const addMerged = (one: unknown, other: unknown): void => {
    const value = mergeValues(items, one, other);
    if (value !== undefined) out.push(value);
  };
  const addConfigItem = (element: string): void => {
    done.add(element);
    addMerged(liveItems.get(element), configItems.get(element));
    if (shared[0] === element) shared.shift();
  };
  let [l, r] = [0, 0];
  while (l < left.length || r < right.length) {
    const element = leftElements[l];
    if (element !== undefined && r < right.length) {
      if (element === rightElements[r]) {
        addConfigItem(element);
        l++;
        r++;
        continue;
      }
      // Skip this item for now. Both lists have it, but the configuration puts another shared item first.
      if (configItems.has(element) && shared[0] !== undefined && shared[0] !== element) {
        l++;
        continue;
      }
    }
    if (element !== undefined) {
      if (!configItems.has(element)) {
        addMerged(left[l++], undefined);
        continue;
      }
      if (done.has(element)) l++;
    }
    if (r < right.length) addConfigItem(rightElements[r++] as string);
  }
  return out.length > 0 ? out : undefined;
}

/** Returns the value without the fields and items in `toRemove`, or null if nothing is left. */
export function removeFields(schema: Schema, value: unknown, toRemove: FieldSet): unknown {
  const shape = shapeOf(schema, value);
  if (shape === 'scalar') return value;
  if (schema.atomic || isEmptyValue(value)) return null;
  if (shape === 'list') {
    const items = listOf(value).flatMap((item) => {
      const element = itemElement(schema, item);
      if (toRemove.has([element])) return [];
      const below = toRemove.below(element);
      return [below.isEmpty ? item : removeFields(itemSchema(schema), item, below)];
    });
    return items.length > 0 ? items : null;
  }
  const out: Record<string, unknown> = {};
  for (const [key, item] of entriesOf(value)) {
    const element = fieldElement(key);
    if (toRemove.has([element])) continue;
    const below = toRemove.below(element);
    const field = fieldSchema(schema, key);
    setOwn(out, key, below.isEmpty || !field ? item : removeFields(field, item, below));
  }
  return isEmptyValue(out) ? null : out;
}
