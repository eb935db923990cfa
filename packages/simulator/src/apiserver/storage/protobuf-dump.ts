/** Breaks a stored protobuf value into one row per field, with its offset, bytes and meaning. */

import { jsonForms, textOf } from '../../api/protobuf/json-forms.ts';
import { jsonOf, type ReadObject, type WireField } from '../../api/protobuf/read.ts';
import { byteRow } from '../../display/byte-row.ts';
import type { ByteRow } from '../../display/display.ts';

/** Longer values are truncated to this many characters. */
const CHARACTERS_SHOWN = 48;

/** Builds rows that cover every byte. A message's tag and length get one row, followed by its fields. */
export function dumpRows(bytes: Uint8Array, { fields, kind }: ReadObject): ByteRow[] {
  const prefix = fields[0]?.offset ?? bytes.length;
  const rows = [byteRow(bytes, 0, prefix, 0, 'prefix: k8s\\0')];
  const add = (field: WireField, depth: number, name: string): void => {
    const { offset, valueOffset, end, fields: inner } = field;
    const text = inner ? formatMessage(field, kind) : formatValue(field);
    rows.push(byteRow(bytes, offset, inner ? valueOffset : end, depth, `${name}: ${text}`));
    const counted = new Map<number, number>();
    for (const part of inner ?? []) {
      const index = counted.get(part.number) ?? 0;
      counted.set(part.number, index + 1);
      add(part, depth + 1, fieldNameOf(part, index));
    }
  };
  for (const field of fields) add(field, 0, fieldNameOf(field, 0));
  return rows;
}

function fieldNameOf({ field, number }: WireField, index: number): string {
  if (!field) return `(field ${number})`;
  return field.repeated === 'list' ? `${field.name}[${index}]` : field.name;
}

/**
 * Formats a nested message as its type and size, such as `PodSpec, 529 bytes`. Appends the value if the type
 * has a short JSON form, as a timestamp does.
 */
function formatMessage({ field, valueOffset, end, fields = [] }: WireField, kind: string): string {
  const type = typeof field?.type === 'object' ? field.type.message : undefined;
  const name = field?.repeated === 'map' ? 'entry' : (type?.split('.')[1] ?? kind);
  const form = type !== undefined && jsonForms[type] ? JSON.stringify(jsonOf(type, fields)) : '';
  const isValue = form.length > 0 && form.length <= CHARACTERS_SHOWN;
  return `${name}, ${end - valueOffset} byte${end - valueOffset === 1 ? '' : 's'}${isValue ? `: ${form}` : ''}`;
}

function formatValue({ field, value }: WireField): string {
  const text = value instanceof Uint8Array ? textOf(value) : String(value);
  if (field?.type !== 'string' && field?.type !== 'bytes') return text;
  return JSON.stringify(text.length > CHARACTERS_SHOWN ? `${text.slice(0, CHARACTERS_SHOWN - 1)}…` : text);
}
