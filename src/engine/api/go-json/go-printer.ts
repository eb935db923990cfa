/** What Go prints of a struct that holds a value. Source: encoding/json `encode.go`. */
import type { GoType } from '../go-types/go-types.ts';

/**
 * A decoded value with what its Go type always has: the fields in the order of the struct, maps sorted, structs that
 * say nothing. `whole` is what is sent and stored; a `draft` leaves out the lists, maps and pointers that would be null.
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
  // Most fields are absent, and an object is slow to look up a key that it doesn't have.
  const present = Object.keys(value ?? out);
  for (const field of type.fields.values()) {
    const own = present.includes(field.name) ? (value as Record<string, unknown>)[field.name] : undefined;
    if (own !== undefined && !(own === null && field.pointer))
      out[field.name] = printedAs(field.type, own, form);
    else if (field.pointer) {
      if (field.always && form === 'whole') out[field.name] = null;
    } else if (!field.omitZero && (field.always || structs.has(field.type.kind))) {
      const zero = printedAs(field.type, undefined, form);
      if (form === 'whole' || zero !== null || structs.has(field.type.kind)) out[field.name] = zero;
    }
  }
  return out;
}

/** Structs in Go, which omitempty does not leave out. */
const structs = new Set<GoType['kind']>([
  ...(['struct', 'Time', 'MicroTime', 'Duration', 'Quantity', 'IntOrString'] as const),
]);

/** A value that says nothing, as an item of a list or a map. */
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
