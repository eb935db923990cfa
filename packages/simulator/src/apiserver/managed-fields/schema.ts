/**
 * Describes how managedFields splits a value into fields: which parts are atomic, and which keys identify
 * list items. This schema is derived from the API's Go types.
 * Source: k8s.io/kube-openapi/pkg/schemaconv, sigs.k8s.io/structured-merge-diff/v6/typed.
 */

import { zeroOf } from '../../api/go-json/go-printer.ts';
import type { GoField, GoType } from '../../api/go-types/go-types.ts';
import { type FieldPath, keyElement, valueElement } from './field-set.ts';

export type Json = Readonly<Record<string, unknown>>;

export interface Schema {
  readonly type: GoType;
  /** Whether the value is replaced and owned as a whole, instead of field by field. */
  readonly atomic: boolean;
  /** The key fields of a non-atomic list's items. It's empty if the list is a set of scalars. */
  readonly keys: readonly string[];
}

export type Shape = 'map' | 'list' | 'scalar';

export const schemaOf = (type: GoType): Schema => ({ type, atomic: isAtomic(type), keys: [] });

/**
 * The type for a part of a custom resource that has no schema. Objects are tracked key by key, and other
 * values as a whole.
 */
export const deduced: GoType = {
  kind: 'map',
  name: 'map[string]any',
  get value() {
    return deduced;
  },
};

const isNoMap = (value: unknown): boolean =>
  value !== undefined && (typeof value !== 'object' || value === null || Array.isArray(value));

/** Classifies a schema as map, list or scalar. For the schemaless `deduced` type, the values decide. */
export function shapeOf({ type }: Schema, value?: unknown, other?: unknown): Shape {
  if (type === deduced && (isNoMap(value) || isNoMap(other))) return 'scalar';
  if (type.kind === 'struct' || type.kind === 'map') return 'map';
  return type.kind === 'list' ? 'list' : 'scalar';
}

/** The schema of a field, or undefined if the type has no such field. */
export function fieldSchema({ type }: Schema, name: string): Schema | undefined {
  if (type.kind === 'map') return schemaOf(type.value);
  if (type.kind !== 'struct') return undefined;
  const field = type.fields.get(name);
  return field ? schemaOfField(field) : type.others && schemaOf(type.others);
}

/** Whether the name is a struct's field, as opposed to a map's key. */
export const isDeclared = ({ type }: Schema, name: string): boolean =>
  type.kind === 'struct' && type.fields.has(name);

export const itemSchema = ({ type }: Schema): Schema => schemaOf(type.kind === 'list' ? type.item : type);

/** Returns the schema at a path, or undefined if the path doesn't exist or leads into an atomic value. */
export function schemaAt(schema: Schema, path: FieldPath): Schema | undefined {
  let at: Schema | undefined = schema;
  for (const element of path) {
    if (!at || at.atomic) return undefined;
    if (element.startsWith('f:')) at = shapeOf(at) === 'map' ? fieldSchema(at, element.slice(2)) : undefined;
    else at = shapeOf(at) === 'list' ? itemSchema(at) : undefined;
  }
  return at;
}

function schemaOfField({ type, atomic, listMapKeys, mergeKey }: GoField): Schema {
  const patchKeys = mergeKey === undefined ? undefined : mergeKey === '' ? [] : [mergeKey];
  const keys = listMapKeys ?? patchKeys;
  return {
    type,
    atomic: atomic ?? (type.kind === 'list' ? keys === undefined : isAtomic(type)),
    keys: keys ?? [],
  };
}

/** Whether a type is atomic by default. Lists and untyped values are. */
const isAtomic = (type: GoType): boolean =>
  type.kind === 'struct' ? type.atomic : type.kind === 'list' || type.kind === 'any';

/** Returns a list item's path element, such as `k:{"name":"web"}`. Throws if it has no usable key. */
export function itemElement(schema: Schema, item: unknown): string {
  const { keys } = schema;
  if (keys.length === 0) {
    if (item === null)
      throw new Error("associative list without keys has an element that's an explicit null");
    if (Array.isArray(item)) throw new Error('not supported: associative list with lists as elements');
    if (typeof item === 'object')
      throw new Error("associative list without keys has an element that's a map type");
    return valueElement(item);
  }
  if (item === null) throw new Error('associative list with keys may not have a null element');
  if (typeof item !== 'object' || Array.isArray(item))
    throw new Error('associative list with keys may not have non-map elements');
  const { type } = itemSchema(schema);
  const key: Record<string, unknown> = {};
  for (const name of keys) {
    const value =
      (item as Json)[name] ?? (type.kind === 'struct' ? defaultOf(type.fields.get(name)) : undefined);
    if (value !== undefined) key[name] = value;
  }
  if (Object.keys(key).length > 0) return keyElement(key);
  const names = `[${keys.map((name) => JSON.stringify(name)).join(' ')}]`;
  throw new Error(
    `associative list with keys has an element that omits all key fields ${names} (and doesn't have default values for any key fields)`,
  );
}

/** A field's declared default, or its zero value if Go always prints the field. */
function defaultOf(field: GoField | undefined): unknown {
  if (!field) return undefined;
  return field.initial ?? (field.always && !field.pointer ? zeroOf(field.type) : undefined);
}

/** Groups a list's items by their path element, in order. */
export function itemsByElement(schema: Schema, list: readonly unknown[]): Map<string, unknown[]> {
  const items = new Map<string, unknown[]>();
  for (const item of list) {
    const element = itemElement(schema, item);
    const alike = items.get(element);
    if (alike) alike.push(item);
    else items.set(element, [item]);
  }
  return items;
}

export const entriesOf = (value: unknown): [string, unknown][] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).filter(([, item]) => item !== undefined)
    : [];

interface FieldPair {
  readonly key: string;
  readonly field: Schema;
  readonly left: unknown;
  readonly right: unknown;
}

/** Each field that at least one of two objects has, with its schema and both values. */
export function fieldPairs(schema: Schema, one: unknown, other: unknown): FieldPair[] {
  const [left, right] = [new Map(entriesOf(one)), new Map(entriesOf(other))];
  return [...new Set([...left.keys(), ...right.keys()])].flatMap((key) => {
    const field = fieldSchema(schema, key);
    return field ? { key, field, left: left.get(key), right: right.get(key) } : [];
  });
}

/** Whether two values are compared and merged as a whole, instead of field by field. */
export const isLeaf = (schema: Schema, one: unknown, other: unknown): boolean =>
  schema.atomic || shapeOf(schema, one, other) === 'scalar' || (isEmptyValue(one) && isEmptyValue(other));

export const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** Whether a value is missing, null, or an empty map or list. */
export const isEmptyValue = (value: unknown): boolean =>
  value === undefined ||
  value === null ||
  (Array.isArray(value) ? value.length === 0 : entriesOf(value).length === 0);
