/**
 * Maps a custom resource's schema and values to CEL, for its validation rules. For example, a `number`
 * becomes a double, and a string with the format `duration` becomes a duration.
 * Source: k8s.io/apiserver/pkg/cel/common/{schemas,values}.go, pkg/cel/escaping.go.
 */
import { fromBase64 } from '../../api/encoding/base64-text.ts';
import { isJsonObject } from '../../api/object.ts';
import * as cel from '../../cel/cel-type.ts';
import type { StructTypes } from '../../cel/environment.ts';
import { parseTimestamp } from '../../cel/library/time.ts';
import { CelError, CelMap, type CelValue, Duration, fromJson, unorderedLists } from '../../cel/values.ts';
import { durationNanos } from './formats.ts';
import { additionalOf, isEmbedded, itemsOf, propertyOf, type Schema } from './schema.ts';

const scalars: Readonly<Record<string, cel.CelType>> = {
  boolean: cel.BOOL,
  integer: cel.INT,
  number: cel.DOUBLE,
  string: cel.STRING,
  'string byte': cel.BYTES,
  'string date': cel.TIMESTAMP,
  'string date-time': cel.TIMESTAMP,
  'string duration': cel.DURATION,
};

const text = { type: 'string' };
const resourceFields: Schema = {
  properties: {
    apiVersion: text,
    kind: text,
    metadata: { type: 'object', properties: { name: text, generateName: text } },
  },
};

const escapes: Readonly<Record<string, string>> = { underscores: '__', dot: '.', dash: '-', slash: '/' };

/** Converts a CEL field name to the property's name: `a__dash__b` is `a-b`, and `__if__` is `if`. */
export const unescapeField = (field: string): string =>
  field.replace(/__([a-z]+)__/g, (_, word: string) => escapes[word] ?? word);

export const fieldOf = (schema: Schema, name: string): Schema | undefined =>
  (isEmbedded(schema) ? propertyOf(resourceFields, name) : undefined) ?? propertyOf(schema, name);

/** Derives from a schema the CEL type of a rule's `self` variable, and the struct types nested in it. */
export function celTypesOf(root: Schema): { readonly self: cel.CelType; readonly structs: StructTypes } {
  const objects = new Map<string, Schema>();
  function typeOf(schema: Schema, name: string): cel.CelType {
    const { type, format } = schema;
    const [items, additional] = [itemsOf(schema), additionalOf(schema)];
    if (type === 'array' && items) return cel.listType(typeOf(items, `${name}.@idx`));
    if (type !== 'object') return scalars[`${type} ${format}`] ?? scalars[type ?? ''] ?? cel.DYN;
    if (additional?.type) return cel.mapType(cel.STRING, typeOf(additional, `${name}.@elem`));
    if (additional && !schema.properties) return cel.mapType(cel.STRING, cel.DYN);
    objects.set(name, schema);
    return cel.structType(name);
  }
  return {
    self: typeOf(root, 'selfType'),
    structs: {
      has: (name) => objects.has(name),
      field(name, field) {
        const fieldSchema = fieldOf(objects.get(name) ?? {}, unescapeField(field));
        return fieldSchema && typeOf(fieldSchema, `${name}.${field}`);
      },
      make: (name) => new CelError(`unknown type '${name}'`),
    },
  };
}

/** Converts a value to CEL. The value must be valid for its schema. */
export function celValueOf(value: unknown, schema: Schema): CelValue {
  if (Array.isArray(value)) {
    const list = value.map((item) => celValueOf(item, itemsOf(schema) ?? {}));
    if ((schema['x-kubernetes-list-type'] ?? 'atomic') !== 'atomic') unorderedLists.add(list);
    return list;
  }
  if (typeof value === 'number' && schema.type === 'number') return value;
  if (typeof value === 'string') return parseByFormat(value, schema.format);
  if (!isJsonObject(value)) return fromJson(value);
  const additional = additionalOf(schema);
  // A field that's null counts as missing, but an entry of a map doesn't.
  const names = Object.keys(value).filter((name) => additional || value[name] !== null);
  return new CelMap({
    size: names.length,
    keys: () => names,
    get(key) {
      if (typeof key !== 'string') return undefined;
      const name = additional || Object.hasOwn(value, key) ? key : unescapeField(key);
      if (!Object.hasOwn(value, name) || (value[name] === null && !additional)) return undefined;
      return celValueOf(value[name], fieldOf(schema, name) ?? additional ?? {});
    },
  });
}

function parseByFormat(value: string, format: string | undefined): CelValue {
  const wrong = (): CelError => new CelError(`Invalid ${format} formatted string ${value}`);
  if (format === 'byte') return Uint8Array.from(fromBase64(value), (byte) => byte.charCodeAt(0));
  if (format === 'date') return parseTimestamp(`${value}T00:00:00Z`) ?? wrong();
  if (format === 'date-time') return parseTimestamp(value) ?? wrong();
  if (format !== 'duration') return value;
  const nanos = durationNanos(value);
  return nanos === undefined ? wrong() : new Duration(nanos);
}
