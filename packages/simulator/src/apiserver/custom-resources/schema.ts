/**
 * Helpers for reading the OpenAPI schema in a CustomResourceDefinition.
 * Source: k8s.io/apiextensions-apiserver/pkg/apiserver/schema.
 */

import type { JSONSchemaProps } from '../../api/generated/apiextensions-v1.ts';
import { type DeepReadonly, isJsonObject } from '../../api/object.ts';
import { ownValue } from '../../api/own-value.ts';

export type Schema = DeepReadonly<JSONSchemaProps>;

export type Json = Record<string, unknown>;

export const itemsOf = ({ items }: Schema): Schema | undefined => (isJsonObject(items) ? items : undefined);

/** The schema for fields that aren't listed in `properties`, if there is one. */
export function additionalOf({ additionalProperties: additional }: Schema): Schema | undefined {
  if (additional === true) return { 'x-kubernetes-preserve-unknown-fields': true };
  return isJsonObject(additional) ? additional : undefined;
}

export const keepsUnknown = (schema: Schema): boolean =>
  schema['x-kubernetes-preserve-unknown-fields'] === true;

/** Appends a field name to a path: `spec.replicas`, or just `replicas` if the path is empty. */
export const childPath = (path: string, name: string): string => (path === '' ? name : `${path}.${name}`);

export const isEmbedded = (schema: Schema): boolean => schema['x-kubernetes-embedded-resource'] === true;

/** Marks a root schema as an embedded resource, so that it implicitly has apiVersion, kind and metadata. */
export const asResource = (schema: Schema): Schema => ({ ...schema, 'x-kubernetes-embedded-resource': true });

export const propertyOf = ({ properties = {} }: Schema, name: string): Schema | undefined =>
  Object.hasOwn(properties, name) ? properties[name] : undefined;

/** The key fields of an item in a list with `x-kubernetes-list-type: map`, as JSON. */
export const itemKey = (item: unknown, list: Schema): string =>
  JSON.stringify(item, [...(list['x-kubernetes-list-map-keys'] ?? [])].sort());

/** A list item, object field or map entry, with its schema. */
export interface SchemaChild {
  readonly key: string | number;
  readonly value: unknown;
  /** The value before an update, if it's known. */
  readonly old: unknown;
  readonly schema: Schema;
  readonly path: string;
}

/** The children of a value that have a schema. List items only have an `old` value in lists of type map. */
export function childrenOf(value: unknown, schema: Schema, path: string, old?: unknown): SchemaChild[] {
  const items = itemsOf(schema);
  if (Array.isArray(value) && items) {
    const oldItems = schema['x-kubernetes-list-type'] === 'map' && Array.isArray(old) ? old : [];
    const before = new Map(oldItems.map((item) => [itemKey(item, schema), item]));
    return value.map((item, key) => {
      const was = before.size > 0 ? before.get(itemKey(item, schema)) : undefined;
      return { key, value: item, old: was, schema: items, path: `${path}[${key}]` };
    });
  }
  if (!isJsonObject(value)) return [];
  return Object.keys(value)
    .sort()
    .flatMap((key) => {
      const property = propertyOf(schema, key);
      const childSchema = property ?? additionalOf(schema);
      const at = property ? childPath(path, key) : `${path}[${key}]`;
      const was = isJsonObject(old) ? ownValue(old, key) : undefined;
      return childSchema ? { key, value: value[key], old: was, schema: childSchema, path: at } : [];
    });
}
