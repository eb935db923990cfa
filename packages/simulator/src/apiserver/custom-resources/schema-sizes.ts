/**
 * Computes the maximum sizes of a custom resource's values, to estimate the cost of its CEL rules. Without a
 * limit in the schema, it's what fits in a request. Source: k8s.io/apiserver/pkg/cel/common/schemas.go,
 * pkg/cel/limits.go.
 */

import { isJsonObject } from '../../api/object.ts';
import type { SizeAt } from '../../cel/estimate.ts';
import { fieldOf, unescapeField } from './cel-schema.ts';
import { itemsOf, type Schema } from './schema.ts';

const REQUEST_BYTES_MAX = 3 * 1_024 * 1_024;
/** The size limit for a value's content, without the two brackets or quotes around it. */
const CONTENT_BYTES_MAX = REQUEST_BYTES_MAX - 2;
const BYTES_PER_CHARACTER = 4;

/** The minimum and maximum JSON length of a string, by format. */
const formats = new Map<string | undefined, readonly [least: number, most: number]>([
  ['duration', [3, 32]],
  ['date', [12, 12]],
  ['date-time', [21, 32]],
]);

const valuesOf = ({ additionalProperties: values }: Schema): Schema | undefined =>
  isJsonObject(values) ? values : undefined;

/** The length of the shortest JSON value that satisfies the schema. */
function minJsonBytes(schema: Schema): number {
  const { type, format, required = [], properties = {} } = schema;
  if (type === 'boolean') return 4;
  if (type === 'string') return formats.get(format)?.[0] ?? 2;
  if (type !== 'array' && type !== 'object') return 1;
  return Object.entries(properties)
    .filter(([name, property]) => required.includes(name) && (property.default ?? null) === null)
    .filter(([, property]) => property.type || property['x-kubernetes-int-or-string'])
    .reduce((sum, [name, property]) => sum + `"${name}":,`.length + minJsonBytes(property), 2);
}

/** The most items, entries or bytes that a value can have. It's 0 for numbers, booleans and structs. */
function maxElements(schema: Schema): number {
  const { type, format, maxLength, maxItems, maxProperties, enum: choices = [] } = schema;
  const [items, values] = [itemsOf(schema), valuesOf(schema)];
  if (items) return maxItems ?? Math.floor(CONTENT_BYTES_MAX / (minJsonBytes(items) + 1));
  if (values) return maxProperties ?? Math.floor(CONTENT_BYTES_MAX / (minJsonBytes(values) + 6));
  if (type !== 'string' && !schema['x-kubernetes-int-or-string']) return 0;
  const fixed = formats.get(format);
  if (fixed) return fixed[1];
  if (maxLength !== undefined) return maxLength * (format === 'byte' ? 1 : BYTES_PER_CHARACTER);
  if (choices.length === 0 || type !== 'string') return CONTENT_BYTES_MAX;
  return choices.reduce<number>((most, choice) => Math.max(most, String(choice).length), 0);
}

function stepInto(schema: Schema, name: string): Schema | undefined {
  if (name === '@items' || name === '@values') return itemsOf(schema) ?? valuesOf(schema);
  // The real server estimates a map's keys as having size 0.
  if (name === '@keys') return valuesOf(schema) && {};
  return fieldOf(schema, unescapeField(name));
}

/**
 * Returns a function that gives the maximum size of the value at a path, such as `['self', 'ports']`. `root`
 * is the schema of the path's first element.
 */
export const createSizeEstimator =
  (root: Schema): SizeAt =>
  ([, ...names]) => {
    const schema = names.reduce<Schema | undefined>((outer, name) => outer && stepInto(outer, name), root);
    return schema && Math.max(0, maxElements(schema));
  };

/** How many values of the schema fit in a request. */
export const maxCardinality = (schema: Schema): number =>
  Math.floor(REQUEST_BYTES_MAX / (minJsonBytes(schema) + 1));
