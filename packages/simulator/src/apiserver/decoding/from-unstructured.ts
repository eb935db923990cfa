/**
 * Checks the types in an object after a strategic merge patch. The real server converts such an object without parsing
 * JSON, so its error messages differ from the usual ones. Source: k8s.io/apimachinery/pkg/runtime/converter.go.
 */

import { DecodeError, decodeAs } from '../../api/go-json/go-decoder.ts';
import type { GoType } from '../../api/go-types/go-types.ts';

/** Returns the first type error in a value, in field order, or undefined if there's none. */
export function unstructuredError(type: GoType, value: unknown): string | undefined {
  if (value === null || value === undefined) return undefined;
  const actualKind = kindOf(value);
  switch (type.kind) {
    case 'any':
      return undefined;
    case 'string':
    case 'bool':
    case 'int':
    case 'float':
      return scalarError(type, value, actualKind);
    case 'bytes':
      return actualKind === 'string' ? undefined : `cannot restore slice from ${actualKind}`;
    case 'list':
      if (!Array.isArray(value)) return `cannot restore slice from ${actualKind}`;
      return firstError(value, (item) => unstructuredError(type.item, item));
    case 'map':
      if (actualKind !== 'map') return `cannot restore map from ${actualKind}`;
      return firstError(Object.values(value), (item) => unstructuredError(type.value, item));
    case 'struct':
      if (actualKind !== 'map') return `cannot restore struct from: ${actualKind}`;
      return firstError(type.fields.values(), (field) =>
        unstructuredError(field.type, (value as Record<string, unknown>)[field.name]),
      );
    default:
      return customDecoderError(type, value);
  }
}

/** Checks a string, number or boolean. Go's conversion rules are slightly different from JSON's. */
function scalarError(type: GoType, value: unknown, actualKind: string): string | undefined {
  const kind = type.kind === 'int' ? `int${type.bits}` : type.kind === 'float' ? 'float64' : type.kind;
  const isNumber = actualKind === 'int64' || actualKind === 'float64';
  const fits = isNumber && (kind === 'float64' || (type.kind === 'int' && Number.isInteger(value)));
  if (actualKind === kind || fits) return undefined;
  const convertible = type.kind === 'int' ? isNumber : type.kind === 'string' && actualKind === 'int64';
  return convertible ? `cannot convert ${actualKind} to ${type.name}` : `unrecognized type: ${kind}`;
}

/** Checks the types that have their own JSON decoder, such as times and quantities. */
function customDecoderError(type: GoType, value: unknown): string | undefined {
  try {
    decodeAs(type, value);
    return undefined;
  } catch (error) {
    if (error instanceof DecodeError) return error.message;
    throw error;
  }
}

function firstError<T>(items: Iterable<T>, errorOf: (item: T) => string | undefined): string | undefined {
  for (const item of items) {
    const error = errorOf(item);
    if (error !== undefined) return error;
  }
  return undefined;
}

function kindOf(value: unknown): string {
  if (Array.isArray(value)) return 'slice';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64';
  return typeof value === 'object' ? 'map' : typeof value === 'boolean' ? 'bool' : typeof value;
}
