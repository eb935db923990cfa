/**
 * Schemas of custom resources must be structural: each field has a type, and what only checks values sets nothing else.
 * Source: k8s.io/apiextensions-apiserver/pkg/apiserver/schema/validation.go `ValidateStructural`.
 */
import type { Faults } from '../../api/faults.ts';
import { compileRegex } from '../../cel/library/regex.ts';
import { compiled } from '../custom-resources/rules.ts';
import { isObject, itemsOf, keepsUnknown, type Schema } from '../custom-resources/schema.ts';

type Level = 'root' | 'item' | 'field';

const missingType = {
  root: 'must not be empty at the root',
  item: 'must not be empty for specified array items',
  field: 'must not be empty for specified object fields',
} as const;

const types = ['array', 'boolean', 'integer', 'number', 'object', 'string'];

export function validateStructure(
  schema: Schema,
  field: string,
  faults: Faults,
  level: Level = 'root',
): void {
  const { type, properties = {}, additionalProperties, pattern } = schema;
  const items = itemsOf(schema);
  if (type === 'array' && !items) faults.required(`${field}.items`, 'must be specified');
  if (items) validateStructure(items, `${field}.items`, faults, 'item');
  for (const [name, own] of Object.entries(properties)) {
    if (level === 'root' && name === 'metadata')
      validateMetadataSchema(own, `${field}.properties[metadata]`, faults);
    else validateStructure(own, `${field}.properties[${name}]`, faults, 'field');
  }
  if (additionalProperties !== undefined) {
    if (level === 'root') faults.forbidden(`${field}.additionalProperties`, 'must not be used at the root');
    if (additionalProperties !== true && Object.keys(properties).length > 0)
      faults.forbidden(
        `${field}.additionalProperties`,
        'additionalProperties and properties are mutual exclusive',
      );
    if (isObject(additionalProperties))
      validateStructure(additionalProperties, `${field}.additionalProperties`, faults, 'field');
  }
  if (!type && !schema['x-kubernetes-int-or-string'] && !keepsUnknown(schema))
    faults.required(`${field}.type`, missingType[level]);
  else if (level === 'root' && type && type !== 'object')
    faults.invalid(`${field}.type`, type, 'must be object at the root');
  else if (type) faults.oneOf(`${field}.type`, type, types);
  if (pattern && !isPattern(pattern))
    faults.invalid(`${field}.pattern`, pattern, 'must be a valid regular expression');
  validateListType(schema, field, faults);
  for (const combination of ['allOf', 'anyOf', 'oneOf'] as const) {
    schema[combination]?.forEach((each, i) => {
      if (!schema['x-kubernetes-int-or-string'])
        validateNested(each, `${field}.${combination}[${i}]`, faults);
    });
  }
  if (schema.not) validateNested(schema.not, `${field}.not`, faults);
  schema['x-kubernetes-validations']?.forEach(({ rule }, i) => {
    const at = `${field}.x-kubernetes-validations[${i}].rule`;
    const program = rule?.trim() ? compiled(rule) : undefined;
    if (!program) faults.required(at, 'rule is not specified');
    else if (program instanceof Error) faults.invalid(at, rule, `compilation failed: ${program.message}`);
  });
}

/** The server knows what metadata is. Only names can be restricted. */
function validateMetadataSchema(
  { type, properties = {}, ...rest }: Schema,
  field: string,
  faults: Faults,
): void {
  if (type !== 'object') faults.invalid(`${field}.type`, type ?? '', 'must be object');
  const { description: _, ...more } = rest;
  const others = Object.keys(properties).filter((name) => name !== 'name' && name !== 'generateName');
  if (others.length > 0 || Object.keys(more).length > 0)
    faults.forbidden(
      field,
      'must not specify anything other than name and generateName, but metadata is implicitly specified',
    );
}

function validateListType(schema: Schema, field: string, faults: Faults): void {
  const listType = schema['x-kubernetes-list-type'];
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  if (listType === undefined) return;
  const at = `${field}.x-kubernetes-list-type`;
  if (schema.type !== 'array')
    faults.invalid(
      `${field}.type`,
      schema.type ?? '',
      'must be array if x-kubernetes-list-type is specified',
    );
  faults.oneOf(at, listType, ['atomic', 'set', 'map']);
  if (listType === 'map' && keys.length === 0)
    faults.required(
      `${field}.x-kubernetes-list-map-keys`,
      'must not be empty if x-kubernetes-list-type is map',
    );
  for (const key of listType === 'map' ? keys : []) {
    if (!itemsOf(schema)?.properties?.[key])
      faults.invalid(
        `${field}.x-kubernetes-list-map-keys`,
        keys,
        'entries must all be names of item properties',
      );
  }
}

/** Inside of a combination, a schema only checks values. */
function validateNested(schema: Schema, field: string, faults: Faults): void {
  if (schema.type) faults.forbidden(`${field}.type`, 'must be empty to be structural');
  if (schema.default !== undefined)
    faults.forbidden(`${field}.default`, 'must be undefined to be structural');
  for (const text of ['title', 'description'] as const)
    if (schema[text]) faults.forbidden(`${field}.${text}`, 'must be empty to be structural');
  if (schema.nullable) faults.forbidden(`${field}.nullable`, 'must be false to be structural');
  for (const [name, own] of Object.entries(schema.properties ?? {}))
    validateNested(own, `${field}.properties[${name}]`, faults);
  const items = itemsOf(schema);
  if (items) validateNested(items, `${field}.items`, faults);
}

function isPattern(pattern: string): boolean {
  try {
    return compileRegex(pattern) !== undefined;
  } catch {
    // The caller says that it isn't one.
    return false;
  }
}
