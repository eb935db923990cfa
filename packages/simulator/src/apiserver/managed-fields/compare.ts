/** Which fields differ between two values of a type. Source: sigs.k8s.io/structured-merge-diff/v6/typed/compare.go. */
import { deepEqual } from '../../api/object.ts';
import { type FieldFilter, type FieldPath, FieldSet, fieldElement } from './field-set.ts';
import { fieldPairs, isLeaf, itemSchema, itemsByElement, listOf, type Schema, shapeOf } from './schema.ts';

/** The fields that differ. The three sets don't overlap. */
export interface Comparison {
  readonly removed: FieldSet;
  readonly modified: FieldSet;
  readonly added: FieldSet;
}

/** Compares two values. Undefined means absent. Throws an Error if a list item has no usable key. */
export function compare(schema: Schema, before: unknown, after: unknown): Comparison {
  const changes = { removed: new FieldSet(), modified: new FieldSet(), added: new FieldSet() };

  function compareAt(schema: Schema, before: unknown, after: unknown, path: FieldPath): void {
    if (before === after) return;
    const isWhole = isLeaf(schema, before, after);
    if (!isWhole) (shapeOf(schema) === 'map' ? compareMaps : compareLists)(schema, before, after, path);
    if (before === undefined) changes.added.insert(path);
    else if (after === undefined) changes.removed.insert(path);
    else if (isWhole && !deepEqual(before, after)) changes.modified.insert(path);
  }

  function compareMaps(schema: Schema, before: unknown, after: unknown, path: FieldPath): void {
    for (const { key, field, left, right } of fieldPairs(schema, before, after))
      compareAt(field, left, right, [...path, fieldElement(key)]);
  }

  /** Compares two lists. Items with the same key count as one, because we can't tell which changed. */
  function compareLists(schema: Schema, before: unknown, after: unknown, path: FieldPath): void {
    const [left, right] = [itemsByElement(schema, listOf(before)), itemsByElement(schema, listOf(after))];
    const items = itemSchema(schema);
    for (const element of new Set([...left.keys(), ...right.keys()])) {
      const [old = [], now = []] = [left.get(element), right.get(element)];
      const at = [...path, element];
      if (old.length <= 1 && now.length <= 1) {
        compareAt(items, old[0], now[0], at);
      } else if (old.length >= 2 && now.length >= 2) {
        if (!deepEqual(old, now)) changes.modified.insert(at);
      } else if (old.length >= 2) {
        compareAt(items, undefined, now[0], at);
        changes.removed.insert(at);
      } else {
        compareAt(items, old[0], undefined, at);
        changes.added.insert(at);
      }
    }
  }

  compareAt(schema, before, after, []);
  return changes;
}

export const filterComparison = (comparison: Comparison, filter: FieldFilter | undefined): Comparison => ({
  removed: comparison.removed.filter(filter),
  modified: comparison.modified.filter(filter),
  added: comparison.added.filter(filter),
});
