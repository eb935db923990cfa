/** Orders and fills in a value's fields the way Go does when it marshals a struct. Source: encoding/json `encode.go`. */
import type { GoType } from '../go-types/go-types.ts';

/**
 * Returns a copy of `value` in the shape that Go gives its JSON: fields follow the struct's order, map keys
 * are sorted, and empty structs are included.
 * @param form `'whole'` keeps null fields, for a finished object. `'draft'` omits them, for one being edited.
 */
export function printedAs(type: GoType, value: unknown, form: 'draft' | 'whole'): unknown {
  if (value === null || (value === undefined && type.kind !== 'struct')) return value ?? zeroOf(type);
  if (type.kind === 'list') return (value as unknown[]).map((item) => printedAs(type.item, item, form));
  if (type.kind === 'map') {
    const map = value as Record<string, unknown>;
    const keys = Object.keys(map).sort();
    return Object.fromEntries(keys.map((key) => [key, printedAs(type.value, map[key], form)]));
  }
  if (type.kind !== 'struct') return value;
  const out: Record<string, unknown> = {};
  const present = Object.keys(value ?? out);
  for (const field of type.fields.values()) {
    const fieldValue = present.includes(field.name)
      ? (value as Record<string, unknown>)[field.name]
      : undefined;
    if (fieldValue !== undefined && !(fieldValue === null && field.pointer))
      out[field.name] = printedAs(field.type, fieldValue, form);
    else if (field.pointer) {
      if (field.always && form === 'whole') out[field.name] = null;
    } else if (!field.omitZero && (field.always || structs.has(field.type.kind))) {
      const zero = printedAs(field.type, undefined, form);
      if (form === 'whole' || zero !== null || structs.has(field.type.kind)) out[field.name] = zero;
    }
  }
  return out;
}

/** These types are structs in Go. Go prints a struct even if it's empty and its field has `omitempty`. */
const structs = new Set<GoType['kind']>([
  'struct',
  'Time',
  'MicroTime',
  'Duration',
  'Quantity',
  'IntOrString',
]);

/** The JSON for a type's zero value. */
export function zeroOf(type: GoType): unknown {
  switch (type.kind) {
    case 'string':
    case 'bytes':
      return '';
    case 'bool':
      return false;
    case 'int':
    case 'float':
    case 'IntOrString':
      return 0;
    case 'Quantity':
      return '0';
    case 'Duration':
      return '0s';
    case 'struct':
      return {};
    default:
      return null;
  }
}
