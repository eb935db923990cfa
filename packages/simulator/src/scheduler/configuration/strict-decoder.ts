/**
 * Checks JSON values as Kubernetes's strict decoder does, for wrong types and unknown fields.
 * Source: sigs.k8s.io/json and k8s.io/apimachinery/pkg/runtime/serializer, 1.36.4.
 */

import { durationError } from '../../api/encoding/go-duration.ts';
import { type FieldType, type Json, structs } from './schema.ts';

/** Reports all unknown fields in one message. */
export class StrictDecodingError extends Error {
  override readonly name = 'StrictDecodingError';

  constructor(errors: readonly string[]) {
    super(`strict decoding error: ${errors.join(', ')}`);
  }
}

/** A value's location, for error messages. Unlike `path`, `fields` leaves out list indexes and map keys. */
interface Place {
  readonly struct: string;
  readonly path: string;
  readonly fields: readonly string[];
}

/** Returns an error for each field that the struct doesn't have. Throws if a value has the wrong type. */
export const unknownFields = (value: Json, struct: string): string[] =>
  checkStruct(value, { struct, path: '', fields: [] });

function checkStruct(value: Json, { struct, path, fields }: Place): string[] {
  // Go reads YAML into a map first, so the keys are sorted.
  const keys = Object.keys(value).sort();
  return keys.flatMap((key) => {
    const type = structs[struct]?.[key];
    const below = path === '' ? key : `${path}.${key}`;
    if (type === undefined) return [`unknown field "${below}"`];
    return checkValue(value[key], type, { struct, path: below, fields: [...fields, key] });
  });
}

function checkValue(value: unknown, type: FieldType, place: Place): string[] {
  if (value === null || value === undefined || type === 'any') return [];
  const { struct, path, fields } = place;
  const mismatch = (): never => {
    const field = `${struct.slice(struct.indexOf('.') + 1)}.${fields.join('.')}`;
    throw new Error(
      `json: cannot unmarshal ${describe(value, isNumeric(type))} into Go struct field ${field} of type ${goName(type)}`,
    );
  };
  if (typeof type === 'string') {
    const error = type === 'duration' && typeof value === 'string' && durationError(value);
    if (error) throw new Error(error);
    return hasType(value, type) ? [] : mismatch();
  }
  if ('list' in type) {
    if (!Array.isArray(value)) return mismatch();
    return value.flatMap((item, at) => checkValue(item, type.list, { ...place, path: `${path}[${at}]` }));
  }
  if (typeof value !== 'object' || Array.isArray(value)) return mismatch();
  if ('struct' in type) return checkStruct(value as Json, { ...place, struct: type.struct });
  const keys = Object.keys(value).sort();
  return keys.flatMap((key) =>
    checkValue((value as Json)[key], type.map, { ...place, path: `${path}.${key}` }),
  );
}

function hasType(value: unknown, type: string): boolean {
  if (type === 'string' || type === 'duration') return typeof value === 'string';
  if (type === 'bool') return typeof value === 'boolean';
  if (typeof value !== 'number') return false;
  if (type === 'float32') return true;
  return type === 'int32'
    ? Number.isInteger(value) && value >= -2_147_483_648 && value <= 2_147_483_647
    : Number.isSafeInteger(value);
}

const isNumeric = (type: FieldType): boolean => type === 'int32' || type === 'int64' || type === 'float32';

/** Describes a value as Go's JSON decoder does. With `shown`, a number's value is included. */
function describe(value: unknown, shown: boolean): string {
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'number') return shown ? `number ${value}` : 'number';
  return typeof value === 'string' ? 'string' : 'object';
}

function goName(type: FieldType): string {
  if (typeof type === 'string') return type === 'duration' ? 'string' : type;
  if ('list' in type) return `[]${goName(type.list)}`;
  return 'map' in type ? `map[string]${goName(type.map)}` : type.struct;
}
