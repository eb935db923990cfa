/** Describes any JavaScript value as plain JSON, for a folding tree. Each object is listed once, so cycles do no harm. */
import { formatValue } from '../host/format-value.ts';

/** A value as it's written in code, such as `'ssd'`, or an index into the table's `objects`. */
export type TableValue = string | number;

export interface TableObject {
  readonly kind: 'Object' | 'Array' | 'Map' | 'Set';
  readonly fields: readonly (readonly [name: string, value: TableValue])[];
  /** How many fields were left out because of the size limit. */
  readonly omitted: number;
}

export interface ValueTable {
  readonly root: TableValue;
  readonly objects: readonly TableObject[];
}

const TEXT_CHARS_MAX = 2_000;
const NO_OBJECTS: readonly TableObject[] = Object.freeze([]);

/** Converts a value to a table. It goes breadth-first, so `fieldsMax` only cuts off the deepest fields. */
export function buildValueTable(
  value: unknown,
  fieldsMax: number,
  { readsGetters = false } = {},
): ValueTable {
  if (!hasFields(value)) return { root: textOf(value), objects: NO_OBJECTS };
  const indexes = new Map<object, number>([[value, 0]]);
  const refer = (inner: unknown): TableValue => {
    if (!hasFields(inner)) return textOf(inner);
    if (!indexes.has(inner)) indexes.set(inner, indexes.size);
    return indexes.get(inner) as number;
  };
  const objects: TableObject[] = [];
  let room = fieldsMax;
  for (const object of indexes.keys()) {
    const all = fieldsOf(object, readsGetters);
    const fields = all.slice(0, room).map(([name, inner]) => [name, refer(inner)] as const);
    room -= fields.length;
    objects.push({ kind: kindOf(object), fields, omitted: all.length - fields.length });
  }
  return { root: 0, objects };
}

const hasFields = (value: unknown): value is object =>
  typeof value === 'object' &&
  value !== null &&
  !(value instanceof Date || value instanceof RegExp || value instanceof Error || value instanceof Promise);

function textOf(value: unknown): string {
  const text = typeof value === 'function' ? 'function' : formatValue(value);
  const rest = text.length - TEXT_CHARS_MAX;
  return rest > 0 ? `${text.slice(0, TEXT_CHARS_MAX)}… ${rest} more characters` : text;
}

function kindOf(object: object): TableObject['kind'] {
  if (object instanceof Map) return 'Map';
  if (object instanceof Set) return 'Set';
  return Array.isArray(object) ? 'Array' : 'Object';
}

type Field = readonly [name: string, value: unknown];

function fieldsOf(object: object, readsGetters: boolean): Field[] {
  if (object instanceof Set) return Object.entries([...object]);
  const read = ([name, { get, value }]: [string, PropertyDescriptor]): Field => {
    try {
      return [name, get && readsGetters ? get.call(object) : (get ?? value)];
    } catch (error) {
      return [name, error];
    }
  };
  const own = membersOf(object).filter(([, { enumerable }]) => enumerable);
  const prototype = Object.getPrototypeOf(object);
  const isOfClass = readsGetters && kindOf(object) !== 'Array' && prototype && prototype !== Object.prototype;
  const inherited = isOfClass ? membersOf(prototype).filter(([name]) => name !== 'constructor') : [];
  const fields = [...own, ...inherited.filter(([name, { get }]) => get && name !== 'size')].map(read);
  if (object instanceof Map)
    return [...fields, ...[...object].map(([key, inner]): Field => [`get(${textOf(key)})`, inner])];
  // An object whose fields are all private shows its methods, so that it doesn't look empty.
  return fields.length > 0 ? fields : inherited.map(read);
}

const membersOf = (object: object): [string, PropertyDescriptor][] =>
  Object.entries(Object.getOwnPropertyDescriptors(object));
