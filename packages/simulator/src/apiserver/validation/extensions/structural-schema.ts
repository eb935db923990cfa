/**
 * Checks that a custom resource's schema is structural: every field has a type, and the subschemas in
 * `allOf`, `anyOf`, `oneOf` and `not` only constrain values.
 * Source: k8s.io/apiextensions-apiserver/pkg/apiserver/schema/{validation,complete}.go.
 */

import { deepEqual, isJsonObject } from '../../../api/object.ts';
import type { ReasonCause } from '../../../api/status.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { compileRegex } from '../../../cel/library/regex.ts';
import { isEmbedded, itemsOf, keepsUnknown, propertyOf, type Schema } from '../../custom-resources/schema.ts';
import type { Check } from '../checks.ts';

type Level = 'root' | 'item' | 'field';

const missingType = {
  root: 'must not be empty at the root',
  item: 'must not be empty for specified array items',
  field: 'must not be empty for specified object fields',
} as const;

export function structureErrors(schema: Schema, field: string): ReasonCause[] {
  const errors = new ErrorList();
  validateStructure(schema, field, errors, 'root');
  for (const [at, nested] of combinationsOf(schema, field))
    validateCompleteness(nested, at, schema, field, errors);
  const text = ({ field, message }: ReasonCause): string => `${field}: ${message}`;
  return errors.causes.sort((a, b) => (text(a) < text(b) ? -1 : 1));
}

/** Lists the subschemas in `not`, `allOf`, `oneOf` and `anyOf`, with their field paths. */
export function combinationsOf(schema: Schema, field: string): (readonly [string, Schema])[] {
  return [
    ...(schema.not ? [[`${field}.not`, schema.not] as const] : []),
    ...(['allOf', 'oneOf', 'anyOf'] as const).flatMap((name) =>
      (schema[name] ?? []).map((each, i) => [`${field}.${name}[${i}]`, each] as const),
    ),
  ];
}

/** Checks that the schema has the type that one of its keywords needs. */
export function requireType(
  { type }: Schema,
  wanted: string,
  field: string,
  why: string,
  errors: ErrorList,
): void {
  if (!type) errors.required(`${field}.type`, `must be ${wanted} ${why}`);
  else if (type !== wanted) errors.invalid(`${field}.type`, type, `must be ${wanted} ${why}`);
}

function validateStructure(schema: Schema, field: string, errors: ErrorList, level: Level): void {
  const { type, properties = {}, additionalProperties } = schema;
  const items = itemsOf(schema);
  if (type === 'array' && !items) errors.required(`${field}.items`, 'must be specified');
  if (items) validateStructure(items, `${field}.items`, errors, 'item');
  for (const [name, property] of Object.entries(properties))
    validateStructure(property, `${field}.properties[${name}]`, errors, 'field');
  if (additionalProperties !== undefined && level === 'root')
    errors.forbidden(`${field}.additionalProperties`, 'must not be used at the root');
  if (isJsonObject(additionalProperties))
    validateStructure(additionalProperties, `${field}.additionalProperties`, errors, 'field');
  const isIntOrString = schema['x-kubernetes-int-or-string'];
  for (const keyword of ['x-kubernetes-preserve-unknown-fields', 'x-kubernetes-embedded-resource'] as const)
    if (isIntOrString && schema[keyword])
      errors.invalid(`${field}.${keyword}`, true, 'must be false if x-kubernetes-int-or-string is true');
  validateValueValidations(schema, field, errors);
  if (isEmbedded(schema)) validateEmbedding(schema, field, errors);
  else if (!type && !isIntOrString && !keepsUnknown(schema))
    errors.required(`${field}.type`, missingType[level]);
  if (level === 'root' && type && type !== 'object')
    errors.invalid(`${field}.type`, type, 'must be object at the root');
  if (level === 'root' || isEmbedded(schema)) validateResourceFields(schema, field, errors, level);
}

const validateEmbedding: Check<Schema> = (schema, field, errors) => {
  const keyword = 'x-kubernetes-embedded-resource';
  requireType(schema, 'object', field, `if ${keyword} is true`, errors);
  if (schema.additionalProperties !== undefined)
    errors.forbidden(`${field}.additionalProperties`, `must not be used if ${keyword} is set`);
  if (!keepsUnknown(schema) && Object.keys(schema.properties ?? {}).length === 0)
    errors.required(
      `${field}.properties`,
      `must not be empty if ${keyword} is true without x-kubernetes-preserve-unknown-fields`,
    );
};

/** Checks the schemas of kind, apiVersion and metadata. The root's metadata may only restrict names. */
function validateResourceFields(schema: Schema, field: string, errors: ErrorList, level: Level): void {
  for (const [name, wanted] of Object.entries({ kind: 'string', apiVersion: 'string', metadata: 'object' })) {
    const { type = '' } = propertyOf(schema, name) ?? { type: wanted };
    if (type !== wanted) errors.invalid(`${field}.properties[${name}].type`, type, `must be ${wanted}`);
  }
  if (level !== 'root') return;
  const { type: _, default: __, properties = {}, ...rest } = propertyOf(schema, 'metadata') ?? {};
  const others = Object.keys(properties).filter((name) => name !== 'name' && name !== 'generateName');
  if (others.length > 0 || Object.keys(rest).length > 0)
    errors.forbidden(
      `${field}.properties[metadata]`,
      'must not specify anything other than name and generateName, but metadata is implicitly specified',
    );
}

/** The `anyOf` of an int-or-string field. It's the only `anyOf` whose subschemas may set `type`. */
const intOrString = [{ type: 'integer' }, { type: 'string' }];

function validateValueValidations(
  schema: Schema,
  field: string,
  errors: ErrorList,
  allowsTypes = true,
): void {
  const { anyOf, ...others } = schema;
  for (const [at, nested] of combinationsOf(
    allowsTypes && deepEqual(anyOf, intOrString) ? others : schema,
    field,
  ))
    validateNested(nested, at, errors, allowsTypes && nested === schema.allOf?.[0]);
  try {
    if (schema.pattern) compileRegex(schema.pattern);
  } catch (error) {
    const why = `must be a valid regular expression, but isn't: ${(error as Error).message}`;
    errors.invalid(`${field}.pattern`, schema.pattern, why);
  }
}

/** The value that each keyword must have inside `allOf`, `anyOf`, `oneOf` or `not`. */
const forbiddenWhenNested = {
  type: 'empty',
  title: 'empty',
  description: 'empty',
  additionalProperties: 'undefined',
  default: 'undefined',
  nullable: 'false',
  'x-kubernetes-preserve-unknown-fields': 'false',
  'x-kubernetes-embedded-resource': 'false',
  'x-kubernetes-int-or-string': 'false',
  'x-kubernetes-list-map-keys': 'empty',
  'x-kubernetes-list-type': 'undefined',
  'x-kubernetes-map-type': 'undefined',
  'x-kubernetes-validations': 'empty',
} as const;

/** Checks that a subschema in `allOf`, `anyOf`, `oneOf` or `not` only constrains values. */
function validateNested(schema: Schema, field: string, errors: ErrorList, allowsTypes = false): void {
  validateValueValidations(schema, field, errors, allowsTypes);
  for (const [keyword, wanted] of Object.entries(forbiddenWhenNested)) {
    const value = schema[keyword as keyof typeof forbiddenWhenNested];
    if (wanted === 'undefined' ? value !== undefined : value)
      errors.forbidden(`${field}.${keyword}`, `must be ${wanted} to be structural`);
  }
  if (propertyOf(schema, 'metadata'))
    errors.forbidden(`${field}.properties[metadata]`, 'must not be specified in a nested context');
  for (const [name, property] of Object.entries(schema.properties ?? {}))
    validateNested(property, `${field}.properties[${name}]`, errors);
  const items = itemsOf(schema);
  if (items) validateNested(items, `${field}.items`, errors);
}

/** Checks that each field in a root `allOf`, `anyOf`, `oneOf` or `not` is also defined in `outer`. */
function validateCompleteness(
  nested: Schema,
  at: string,
  outer: Schema | undefined,
  field: string,
  errors: ErrorList,
): void {
  if (!outer) return errors.required(field, `because it is defined in ${at}`);
  for (const [inner, each] of combinationsOf(nested, at))
    validateCompleteness(each, inner, outer, field, errors);
  const items = itemsOf(nested);
  if (items) validateCompleteness(items, `${at}.items`, itemsOf(outer), `${field}.items`, errors);
  for (const [name, property] of Object.entries(nested.properties ?? {})) {
    const step = `.properties[${name}]`;
    validateCompleteness(property, at + step, propertyOf(outer, name), field + step, errors);
  }
}
