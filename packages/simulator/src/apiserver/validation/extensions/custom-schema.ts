/**
 * Validates the schema in a CustomResourceDefinition: its structure, its defaults, and its keywords.
 * Source: k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation, pkg/apiserver/schema/defaulting/validation.go.
 */

import { deepCopy, isJsonObject } from '../../../api/object.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { prune } from '../../custom-resources/prune.ts';
import {
  asResource,
  isEmbedded,
  itemsOf,
  type Json,
  propertyOf,
  type Schema,
} from '../../custom-resources/schema.ts';
import { causesBelow } from '../../custom-resources/validate-object.ts';
import { validateValue } from '../../custom-resources/validate-value.ts';
import type { Check } from '../checks.ts';
import { type SchemaNode, validateCompilation, validateRuleFields } from './custom-schema-rules.ts';
import { RuleBudget } from './rule-budget.ts';
import { combinationsOf, requireType, structureErrors } from './structural-schema.ts';

const types = ['array', 'boolean', 'integer', 'number', 'object', 'string'];
const unsupported = [
  'id',
  'additionalItems',
  'patternProperties',
  'definitions',
  'dependencies',
  '$ref',
] as const;
const LIST_TYPE = 'x-kubernetes-list-type';
const MAP_KEYS = 'x-kubernetes-list-map-keys';
const MAP_TYPE = 'x-kubernetes-map-type';

/** Yields a schema and all the schemas that are nested in it. */
function* walkSchema(part: SchemaNode): Generator<SchemaNode> {
  yield part;
  const { schema, field, unmatchedIn, count } = part;
  const { type, additionalProperties, properties = {}, maxItems, maxProperties } = schema;
  const maxChildren = type === 'array' ? maxItems : additionalProperties === undefined ? 1 : maxProperties;
  const inner = {
    unmatchedIn,
    count: count === undefined || maxChildren === undefined ? undefined : count * maxChildren,
  };
  if (isJsonObject(additionalProperties))
    yield* walkSchema({ ...inner, schema: additionalProperties, field: `${field}.additionalProperties` });
  for (const [name, property] of Object.entries(properties))
    yield* walkSchema({ ...inner, schema: property, field: `${field}.properties[${name}]` });
  for (const [at, nested] of combinationsOf(schema, field))
    yield* walkSchema({ ...inner, schema: nested, field: at });
  const items = itemsOf(schema);
  const list = unmatchedIn ?? (schema[LIST_TYPE] === 'map' ? undefined : field);
  if (items) yield* walkSchema({ ...inner, schema: items, field: `${field}.items`, unmatchedIn: list });
}

export const validateSchema: Check<Schema> = (root, at, errors) => {
  const parts = [...walkSchema({ schema: root, field: at, unmatchedIn: undefined, count: 1 })];
  const before = errors.causes.length;
  if (root.nullable) errors.forbidden(`${at}.nullable`, 'nullable cannot be true at the root');
  if (parts.every(({ schema }) => hasStructure(schema))) {
    const structure = structureErrors(root, at);
    errors.causes.push(...structure);
    if (structure.length === 0) for (const part of parts) validateDefault(part, errors);
  }
  for (const part of parts) validateKeywords(part, errors);
  if (errors.causes.length > before) return;
  const budget = new RuleBudget();
  for (const part of parts)
    validateCompilation(part.schema === root ? { ...part, schema: asResource(root) } : part, budget, errors);
  budget.validateTotal(at, errors);
};

const hasStructure = (schema: Schema): boolean =>
  unsupported.every((keyword) => schema[keyword] === undefined) &&
  !Array.isArray(schema.items) &&
  schema['x-kubernetes-preserve-unknown-fields'] !== false;

function validateDefault({ schema, field }: SchemaNode, errors: ErrorList): void {
  if (schema.default === undefined || schema.default === null) return;
  const value = deepCopy(schema.default as Json);
  if (prune(value, schema, '', isEmbedded(schema)).length > 0)
    errors.invalid(`${field}.default`, schema.default, 'must not have unknown fields');
  const defaultErrors = new ErrorList();
  validateValue(value, schema, '', defaultErrors);
  errors.causes.push(...causesBelow(`${field}.default`, defaultErrors));
}

function validateKeywords({ schema, field }: SchemaNode, errors: ErrorList): void {
  const { type, additionalProperties = true, properties = {} } = schema;
  errors.oneOf(`${field}.type`, type, types);
  for (const keyword of unsupported)
    if (schema[keyword] !== undefined) errors.forbidden(`${field}.${keyword}`, `${keyword} is not supported`);
  if (type === 'null')
    errors.forbidden(`${field}.type`, 'type cannot be set to null, use nullable as an alternative');
  if (Array.isArray(schema.items))
    errors.forbidden(`${field}.items`, 'items must be a schema object and not an array');
  if (schema.uniqueItems)
    errors.forbidden(
      `${field}.uniqueItems`,
      'uniqueItems cannot be set to true since the runtime complexity becomes quadratic',
    );
  if (additionalProperties !== true && Object.keys(properties).length > 0)
    errors.forbidden(
      `${field}.additionalProperties`,
      'additionalProperties and properties are mutual exclusive',
    );
  if (schema['x-kubernetes-preserve-unknown-fields'] === false)
    errors.invalid(`${field}.x-kubernetes-preserve-unknown-fields`, false, 'must be true or undefined');
  if (schema[MAP_TYPE] !== undefined)
    requireType(schema, 'object', field, `if ${MAP_TYPE} is specified`, errors);
  errors.oneOf(`${field}.${MAP_TYPE}`, schema[MAP_TYPE], ['atomic', 'granular']);
  validateListType(schema, field, errors);
  validateRuleFields(schema, field, errors);
}

const validateListType: Check<Schema> = (schema, field, errors) => {
  const [listType, items] = [schema[LIST_TYPE], itemsOf(schema)];
  if (listType !== undefined) requireType(schema, 'array', field, `if ${LIST_TYPE} is specified`, errors);
  if (listType === 'set' && items) {
    const why = `must be atomic as item of a list with ${LIST_TYPE}=set`;
    if (items.type === 'array' && (items[LIST_TYPE] ?? 'atomic') !== 'atomic')
      errors.invalid(`${field}.items.${LIST_TYPE}`, items[LIST_TYPE], why);
    if (items.type === 'object' && items[MAP_TYPE] !== 'atomic')
      errors.invalid(`${field}.items.${MAP_TYPE}`, null, why);
  }
  errors.oneOf(`${field}.${LIST_TYPE}`, listType, ['atomic', 'set', 'map']);
  if (listType === 'map') validateMapKeys(schema, field, errors);
  else if (schema[MAP_KEYS]?.length) {
    const why = `must be map if ${MAP_KEYS} is non-empty`;
    if (listType === undefined) errors.required(`${field}.${LIST_TYPE}`, why);
    else errors.invalid(`${field}.${LIST_TYPE}`, listType, why);
  }
  if (items?.nullable && (listType === 'set' || listType === 'map'))
    errors.forbidden(`${field}.items.nullable`, `cannot be nullable when ${LIST_TYPE} is ${listType}`);
};

const validateMapKeys: Check<Schema> = (schema, field, errors) => {
  const [keys = [], items] = [schema[MAP_KEYS], itemsOf(schema)];
  if (keys.length === 0) errors.required(`${field}.${MAP_KEYS}`, `must not be empty if ${LIST_TYPE} is map`);
  if (!items) return errors.required(`${field}.items`, `must have a schema if ${LIST_TYPE} is map`);
  const inMap = `if parent array's ${LIST_TYPE} is map`;
  if (items.type !== 'object')
    return errors.invalid(`${field}.items.type`, items.type ?? '', `must be object ${inMap}`);
  keys.forEach((key, i) => {
    const [property, at] = [propertyOf(items, key), `${field}.items.properties[${key}]`];
    if (!property)
      errors.invalid(`${field}.${MAP_KEYS}`, keys, 'entries must all be names of item properties');
    if (property?.type === 'array' || property?.type === 'object')
      errors.invalid(`${at}.type`, 'object', `must be a scalar type ${inMap}`);
    if (keys.indexOf(key) < i)
      errors.invalid(`${field}.${MAP_KEYS}`, keys, 'must not contain duplicate entries');
    const isKey = `this property is in ${MAP_KEYS}`;
    if (property && property.default === undefined && !items.required?.includes(key))
      errors.required(`${at}.default`, `${isKey}, so it must have a default or be a required property`);
    if (property?.nullable) errors.forbidden(`${at}.nullable`, `${isKey}, so it cannot be nullable`);
  });
};
