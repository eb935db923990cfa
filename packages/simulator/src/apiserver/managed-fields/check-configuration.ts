/**
 * Checks the object sent in a server-side apply (the configuration) for unknown fields, wrong types and
 * ambiguous list items. Source: sigs.k8s.io/structured-merge-diff/v6/typed/validate.go.
 */

import { goSyntax, goText, goType } from '../../api/encoding/go-values.ts';
import type { GoType } from '../../api/go-types/go-types.ts';
import { fieldElement, formatPathElement } from './field-set.ts';
import { deduced, fieldSchema, itemElement, itemSchema, type Schema, shapeOf } from './schema.ts';

/** Returns all errors as one message, or undefined if the configuration is valid. */
export function errorsOfConfiguration(schema: Schema, value: unknown): string | undefined {
  const errors = errorsAt(schema, value, '');
  if (errors.length <= 1) return errors[0];
  return ['errors:', ...errors.map((error) => `  ${error}`)].join('\n');
}

function errorsAt(schema: Schema, value: unknown, path: string): string[] {
  const fail = (why: string): string[] => [path === '' ? why : `${path}: ${why}`];
  if (value === null || schema.type.kind === 'any' || schema.type === deduced) return [];
  const shape = shapeOf(schema);
  if (shape === 'list' && Array.isArray(value)) return errorsOfItems(schema, value, path);
  if (shape === 'list') return fail(`expected list, got ${goValue(value)}`);
  const isMap = typeof value === 'object' && !Array.isArray(value);
  if (shape === 'scalar') {
    const expected = scalarError(schema.type, value);
    return expected === undefined ? [] : fail(expected);
  }
  if (!isMap) return fail(`expected map, got ${goValue(value)}`);
  const errors: string[] = [];
  for (const [key, item] of Object.entries(value as object)) {
    const below = path + formatPathElement(fieldElement(key));
    const field = fieldSchema(schema, key);
    if (!field) return [...errors, `${below}: field not declared in schema`];
    errors.push(...errorsAt(field, item, below));
  }
  return errors;
}

function errorsOfItems(schema: Schema, list: readonly unknown[], path: string): string[] {
  const errors: string[] = [];
  const seen = new Set<string>();
  const prefix = path === '' ? '' : `${path}: `;
  for (const [index, item] of list.entries()) {
    let element = `i:${index}`;
    if (!schema.atomic) {
      try {
        element = itemElement(schema, item);
      } catch (error) {
        return [...errors, `${prefix}element ${index}: ${(error as Error).message}`];
      }
      if (seen.has(element)) errors.push(`${prefix}duplicate entries for key ${formatPathElement(element)}`);
      seen.add(element);
    }
    errors.push(...errorsAt(itemSchema(schema), item, path + formatPathElement(element)));
  }
  return errors;
}

/** Checks a scalar's type. Times, quantities and IntOrString accept any scalar. */
function scalarError({ kind }: GoType, value: unknown): string | undefined {
  const type = typeof value;
  if (kind === 'int' || kind === 'float')
    return type === 'number' ? undefined : `expected numeric (int or float), got ${goType(value)}`;
  if (kind === 'bool') return type === 'boolean' ? undefined : `expected boolean, got ${goValue(value)}`;
  if (kind === 'string' || kind === 'bytes' || kind === 'Duration')
    return type === 'string' ? undefined : `expected string, got ${goSource(value)}`;
  return type === 'object' ? `expected any scalar, got ${goValue(value)}` : undefined;
}

/** Formats a value as Go's `%v` prints it in structured-merge-diff's errors. */
const goValue = (value: unknown): string => `&{${goText(value)}}`;

/** Formats a value as Go's `%#v` prints it in structured-merge-diff's errors. */
const goSource = (value: unknown): string => `&value.valueUnstructured{Value:${goSyntax(value)}}`;
