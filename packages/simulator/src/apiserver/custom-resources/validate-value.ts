/**
 * Validates a value against its schema, with the same error messages as Kubernetes.
 * Source: k8s.io/kube-openapi/pkg/validation/{validate,errors};
 * k8s.io/apiextensions-apiserver/pkg/apiserver/validation.
 */

import { deepEqual, isJsonObject } from '../../api/object.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import { compileRegex } from '../../cel/library/regex.ts';
import { formatMatches } from './formats.ts';
import { childPath, childrenOf, type Json, type Schema } from './schema.ts';

/**
 * Validates a value and adds its errors to `errors`. `path` is empty for the root. Parts that are unchanged
 * from `old` are skipped, even if the schema has become stricter (validation ratcheting).
 */
export function validateValue(
  value: unknown,
  schema: Schema,
  path: string,
  errors: ErrorList,
  old?: unknown,
): void {
  if (old !== undefined && deepEqual(value, old)) return;
  validateType(value, schema, path, errors);
  if (value === null) return;
  validateCombinations(value, schema, path, errors);
  if (typeof value === 'string') validateString(value, schema, path, errors);
  if (typeof value === 'number') validateNumber(value, schema, path, errors);
  if (Array.isArray(value)) validateArray(value, schema, path, errors, old);
  if (schema.enum && !schema.enum.some((each) => deepEqual(each, value))) {
    const supported = schema.enum.map((each) => (typeof each === 'string' ? each : JSON.stringify(each)));
    errors.notSupported(path || '<nil>', value, supported);
  }
  if (isJsonObject(value)) validateObject(value, schema, path, errors, old);
}

function typeOf(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  return Number.isInteger(value) ? 'integer' : typeof value;
}

function validateType(value: unknown, schema: Schema, path: string, errors: ErrorList): void {
  const declared = schema.type ? [schema.type] : [];
  const types = schema['x-kubernetes-int-or-string'] ? ['integer', 'string'] : declared;
  const actual = typeOf(value);
  if (types.length === 0 || types.includes(actual)) return;
  if (value === null ? schema.nullable : actual === 'integer' && types.includes('number')) return;
  wrongType(errors, path, types.join(','), actual);
}

function wrongType(errors: ErrorList, field: string, wanted: string, actual: string): void {
  const why = `${field} in body must be of type ${wanted}: ${JSON.stringify(actual)}`;
  const message = `Invalid value: ${JSON.stringify(actual)}: ${why}`;
  errors.causes.push({ reason: 'FieldValueTypeInvalid', message, field });
}

function validateString(value: string, schema: Schema, path: string, errors: ErrorList): void {
  const { maxLength, minLength, pattern, format } = schema;
  const length = [...value].length;
  if (maxLength !== undefined && length > maxLength) errors.tooLong(path, maxLength);
  else if (minLength !== undefined && length < minLength)
    errors.invalid(path, value, `${path} in body should be at least ${minLength} chars long`);
  else if (pattern && !compileRegex(pattern).matcher(value).find())
    errors.invalid(path, value, `${path} in body should match '${pattern}'`);
  if (format && !formatMatches(format, value)) wrongType(errors, path, format, value);
}

function validateNumber(value: number, schema: Schema, path: string, errors: ErrorList): void {
  const { maximum, minimum, exclusiveMaximum, exclusiveMinimum, multipleOf } = schema;
  const refuse = (rule: string): void => errors.invalid(path, value, `${path} in body should be ${rule}`);
  const limit = schema.format === 'int32' ? 2_147_483_648 : Number.POSITIVE_INFINITY;
  if (schema.type === 'integer' && !(Number.isInteger(value) && value >= -limit && value < limit)) {
    const format = /^int(32|64)$/.test(schema.format ?? '')
      ? `with format ${schema.format}`
      : '(default format)';
    errors.invalid('<nil>', '', `Checked value must be of type integer ${format} in ${path}`);
  }
  const times = value / (multipleOf || 1);
  if (multipleOf && Math.abs(times - Math.round(times)) > 1e-9) refuse(`a multiple of ${multipleOf}`);
  if (maximum !== undefined && (exclusiveMaximum ? value >= maximum : value > maximum))
    refuse(exclusiveMaximum ? `less than ${maximum}` : `less than or equal to ${maximum}`);
  if (minimum !== undefined && (exclusiveMinimum ? value <= minimum : value < minimum))
    refuse(exclusiveMinimum ? `greater than ${minimum}` : `greater than or equal to ${minimum}`);
}

function validateArray(
  value: unknown[],
  schema: Schema,
  path: string,
  errors: ErrorList,
  old: unknown,
): void {
  const { minItems, maxItems } = schema;
  for (const item of childrenOf(value, schema, path, old))
    validateValue(item.value, item.schema, item.path, errors, item.old);
  if (minItems !== undefined && value.length < minItems)
    errors.invalid(path, value.length, `${path} in body should have at least ${minItems} items`);
  if (maxItems !== undefined && value.length > maxItems) errors.tooMany(path, value.length, maxItems);
}

function validateObject(value: Json, schema: Schema, path: string, errors: ErrorList, old: unknown): void {
  const { minProperties, maxProperties, required = [] } = schema;
  const count = Object.keys(value).length;
  if (minProperties !== undefined && count < minProperties)
    errors.invalid(path, count, `${path} in body should have at least ${minProperties} properties`);
  if (maxProperties !== undefined && count > maxProperties) errors.tooMany(path, count, maxProperties);
  for (const child of childrenOf(value, schema, path, old))
    validateValue(child.value, child.schema, childPath(path, String(child.key)), errors, child.old);
  for (const key of required) if (!Object.hasOwn(value, key)) errors.required(childPath(path, key));
}

/** Adds an error whose field is `<nil>`, with the path in its message instead, as Kubernetes does. */
function addErrorWithoutField(errors: ErrorList, path: string, rule: string): void {
  errors.invalid('<nil>', '', `${JSON.stringify(path)} must ${rule}`);
}

function validateCombinations(value: unknown, schema: Schema, path: string, errors: ErrorList): void {
  const errorsBy = (each: Schema): ErrorList['causes'] => {
    const branchErrors = new ErrorList();
    validateValue(value, each, path, branchErrors);
    return branchErrors.causes;
  };
  const { anyOf = [], oneOf = [], allOf = [], not } = schema;
  const best = (results: readonly ErrorList['causes'][]): ErrorList['causes'] =>
    results.reduce((least, each) => (each.length < least.length ? each : least));
  const any = anyOf.map(errorsBy);
  if (any.length > 0 && any.every(({ length }) => length > 0)) {
    addErrorWithoutField(errors, path, 'validate at least one schema (anyOf)');
    errors.causes.push(...best(any));
  }
  const one = oneOf.map(errorsBy);
  const valid = one.filter(({ length }) => length === 0).length;
  if (one.length > 0 && valid !== 1) {
    const found = valid === 0 ? 'Found none valid' : `Found ${valid} valid alternatives`;
    addErrorWithoutField(errors, path, `validate one and only one schema (oneOf). ${found}`);
    if (valid === 0) errors.causes.push(...best(one));
  }
  const all = allOf.flatMap(errorsBy);
  errors.causes.push(...all);
  if (all.length > 0) addErrorWithoutField(errors, path, 'validate all the schemas (allOf)');
  if (not && errorsBy(not).length === 0) addErrorWithoutField(errors, path, 'not validate the schema (not)');
}
