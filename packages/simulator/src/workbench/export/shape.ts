/** Copies the fields of an object that a shape lists, and checks their types. */

import { isJsonObject } from '../../api/object.ts';
import { isQuantity } from '../../api/quantities.ts';

/** A schema: a scalar type, a list of one shape, or an object's fields. The field `*` matches any key. */
export type Shape = 'text' | 'number' | 'boolean' | 'quantity' | readonly [Shape] | Fields;
export interface Fields {
  readonly [field: string]: Shape;
}

/** A problem with the reader's input. The message is meant for them. */
export class InputError extends Error {}

/** A field of the wrong type. The message never contains its value. */
export class FieldError extends Error {
  readonly path: string[] = [];
}

export const isList = (shape: Shape): shape is readonly [Shape] => Array.isArray(shape);

export function shapeOfField(fields: Fields, key: string): Shape | undefined {
  if (key === '__proto__') return undefined;
  return Object.hasOwn(fields, key) ? fields[key] : fields['*'];
}

export function pickFields(value: unknown, shape: Shape): unknown {
  if (typeof shape === 'string') return scalar(value, shape);
  if (isList(shape)) {
    if (!Array.isArray(value)) throw new FieldError('should be a list');
    return value.map((item) => pickFields(item, shape[0]));
  }
  if (!isJsonObject(value)) throw new FieldError('should be an object');
  const picked: Record<string, unknown> = {};
  for (const key in value) {
    const inner = shapeOfField(shape, key);
    // A label without a value is still a label.
    const field = value[key] ?? (shape['*'] === 'text' ? '' : undefined);
    if (inner === undefined || field === undefined) continue;
    try {
      picked[key] = pickFields(field, inner);
    } catch (error) {
      if (error instanceof FieldError) error.path.unshift(key);
      throw error;
    }
  }
  return picked;
}

function scalar(value: unknown, shape: Shape & string): unknown {
  if (shape === 'number' || shape === 'boolean') {
    if (typeof value === shape) return value;
    throw new FieldError(shape === 'number' ? 'should be a number' : 'should be true or false');
  }
  if (typeof value === 'object') throw new FieldError('should be a single value');
  if (shape === 'quantity' && !isQuantity(String(value)))
    throw new FieldError('should be a quantity, such as 500m or 2Gi');
  return String(value);
}
