/**
 * Implements `--sort-by`, which sorts objects or table rows by a JSONPath. Source:
 * k8s.io/kubectl/pkg/cmd/get/sorter.go.
 */
import { compareQuantities, isQuantity } from '../../api/quantities.ts';
import { CommandError, ExitError } from '../errors/errors.ts';
import { klog } from '../errors/klog.ts';
import type { Session } from '../session.ts';
import { JsonPath, normalizeJsonPath } from './jsonpath.ts';

/** The line in sorter.go and the Go type that the real kubectl logs when it can't compare two values. */
const sorters = {
  objects: { line: 329, goType: '*unstructured.Unstructured' },
  rows: { line: 375, goType: '[][][]reflect.Value' },
};

export type SortTarget = keyof typeof sorters;

/**
 * Sorts items by the `--sort-by` field. Throws a CommandError if no item has the field, and an ExitError if
 * its values can't be compared.
 */
export function sortByFlag<T>(
  session: Session,
  what: SortTarget,
  items: readonly T[],
  object: (item: T) => unknown,
): T[] {
  const template = normalizeJsonPath(session.flags.get('sort-by'));
  const path = new JsonPath(template, { allowMissingKeys: true });
  const keyed = items.map((item) => ({ item, value: path.find(object(item))[0]?.[0] }));
  if (keyed.length > 0 && keyed.every(({ value }) => value === undefined))
    throw new CommandError(`couldn't find any field with path "${template}" in the list of objects`);
  return insertionSort(keyed, (a, b) => {
    const less = isLess(a.value, b.value);
    if (less !== undefined) return less;
    const { line, goType } = sorters[what];
    const why = `Field ${template} in ${goType} is an unsortable type: interface, err: unsortable ${unsortable(a.value)}`;
    klog(session, 'F', `sorter.go:${line}`, why);
    throw new ExitError(1);
  }).map(({ item }) => item);
}

/** Insertion sort, as Go uses for short slices. The algorithm decides the order of objects without the field. */
function insertionSort<T>(items: readonly T[], less: (a: T, b: T) => boolean): T[] {
  const sorted: T[] = [];
  for (const item of items) {
    let at = sorted.length;
    while (at > 0 && less(item, sorted[at - 1] as T)) at--;
    sorted.splice(at, 0, item);
  }
  return sorted;
}

/** Whether `a` sorts before `b`, with missing values first. Returns undefined if they can't be compared. */
function isLess(a: unknown, b: unknown): boolean | undefined {
  if (a === undefined || b === undefined) return a === undefined;
  if (a === null || b === null) return a === null && b !== null;
  if (typeof a === 'number' && typeof b === 'number') return a < b;
  if (typeof a !== 'string' || typeof b !== 'string') return undefined;
  return isQuantity(a) && isQuantity(b) ? compareQuantities(a, b) < 0 : a < b;
}

function unsortable(value: unknown): string {
  if (typeof value === 'boolean') return 'type: bool';
  if (typeof value !== 'object') return 'interface: interface';
  return `type: ${Array.isArray(value) ? '[]' : 'map[string]'}interface {}`;
}
