/**
 * Drops the fields that a schema doesn't have, and fills in its defaults.
 * Source: k8s.io/apiextensions-apiserver/pkg/apiserver/schema/{pruning,defaulting}.
 */
import { deepCopy, isJsonObject } from '../../api/object.ts';
import { ownValue, setOwn } from '../../api/own-value.ts';
import {
  additionalOf,
  childPath,
  isEmbedded,
  itemsOf,
  type Json,
  keepsUnknown,
  propertyOf,
  type Schema,
} from './schema.ts';

const typeMeta = ['apiVersion', 'kind', 'metadata'];

/** Drops unknown fields in place, and returns their paths. */
export function prune(value: unknown, schema: Schema, path = '', isResource = path === ''): string[] {
  if (Array.isArray(value)) {
    const items = itemsOf(schema);
    return items ? value.flatMap((item, i) => prune(item, items, `${path}[${i}]`, isEmbedded(items))) : [];
  }
  if (!isJsonObject(value)) return [];
  const dropped: string[] = [];
  const additional = additionalOf(schema);
  for (const key of Object.keys(value)) {
    if (isResource && typeMeta.includes(key)) continue;
    const fieldSchema = propertyOf(schema, key) ?? additional;
    if (fieldSchema)
      dropped.push(...prune(value[key], fieldSchema, childPath(path, key), isEmbedded(fieldSchema)));
    else if (!keepsUnknown(schema)) {
      delete value[key];
      dropped.push(childPath(path, key));
    }
  }
  return dropped;
}

/** Fills in defaults in place. A null counts as missing unless the field is nullable. */
export function applySchemaDefaults(value: unknown, schema: Schema): void {
  if (Array.isArray(value)) {
    const items = itemsOf(schema);
    value.forEach((item, i) => {
      if (item === null && !items?.nullable && items?.default !== undefined)
        value[i] = deepCopy(items.default as Json);
      applySchemaDefaults(value[i], items ?? {});
    });
    return;
  }
  if (!isJsonObject(value)) return;
  for (const key of new Set([...Object.keys(value), ...Object.keys(schema.properties ?? {})])) {
    const fieldSchema = propertyOf(schema, key) ?? additionalOf(schema);
    if (!fieldSchema) continue;
    if (value[key] === null && fieldSchema.type && !fieldSchema.nullable) delete value[key];
    if (!Object.hasOwn(value, key) && fieldSchema.default !== undefined)
      setOwn(value, key, deepCopy(fieldSchema.default as Json));
    applySchemaDefaults(ownValue(value, key), fieldSchema);
  }
}
