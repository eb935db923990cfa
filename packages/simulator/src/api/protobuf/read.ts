/** Decodes a protobuf message into its fields and their offsets, and converts those fields to JSON. */
import { base64OfBytes } from '../encoding/base64.ts';
import type { KubeObject } from '../object.ts';
import { jsonForms, textOf } from './json-forms.ts';
import { isList, type MessageField, messageOf } from './messages.ts';

/** A decoded field. Its tag and length start at `offset`, and its value runs from `valueOffset` to `end`. */
export interface WireField {
  readonly offset: number;
  readonly valueOffset: number;
  readonly end: number;
  readonly number: number;
  /** The field's description, or undefined if the schema doesn't know its number. */
  readonly field?: MessageField;
  /** The value, if the field is a scalar. */
  readonly value?: string | number | boolean | Uint8Array;
  /** The fields of a message, or `key` and `value` of an entry of a map. */
  readonly fields?: readonly WireField[];
}

/** An object that was decoded from protobuf. */
export interface ReadObject {
  readonly apiVersion: string;
  readonly kind: string;
  /** The fields of the wrapper message (`runtime.Unknown`). The object's own fields are inside `raw`. */
  readonly fields: readonly WireField[];
  readonly object: KubeObject;
}

/** The error for invalid protobuf, with the message of Go's generated code. */
export class ProtobufError extends Error {
  override readonly name = 'ProtobufError';
}

const END = 'unexpected EOF';

/** Decodes the fields between the offsets `start` and `end`. Throws a ProtobufError for bad bytes. */
export function readMessage(
  bytes: Uint8Array,
  message: readonly MessageField[],
  start = 0,
  end = bytes.length,
): WireField[] {
  const wireFields: WireField[] = [];
  let offset = start;
  const varint = (): number => {
    let value = 0n;
    for (let shift = 0n; ; shift += 7n) {
      if (shift >= 64n) throw new ProtobufError('proto: integer overflow');
      if (offset >= end) throw new ProtobufError(END);
      const byte = bytes[offset++] as number;
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return Number(BigInt.asIntN(64, value));
    }
  };
  while (offset < end) {
    const at = offset;
    const tag = varint();
    const [number, wireType] = [Math.floor(tag / 8), tag & 7];
    if (number <= 0) throw new ProtobufError(`proto: illegal tag ${number} (wire type ${wireType})`);
    const field = message.find((known) => known.number === number);
    if (field && wireType !== wireTypeOf(field))
      throw new ProtobufError(`proto: wrong wireType = ${wireType} for field ${goName(field.name)}`);
    const place = { offset: at, number, ...(field && { field }) };
    // Wire type 0 is a varint, 1 is eight bytes, 2 is length-prefixed bytes, and 5 is four bytes.
    if (wireType === 0) {
      const valueOffset = offset;
      const value = varint();
      wireFields.push({
        ...place,
        valueOffset,
        end: offset,
        value: field?.type === 'bool' ? value !== 0 : value,
      });
      continue;
    }
    const length = wireType === 2 ? varint() : wireType === 1 ? 8 : wireType === 5 ? 4 : undefined;
    if (length === undefined) throw new ProtobufError(`proto: illegal wireType ${wireType}`);
    if (length < 0) throw new ProtobufError('proto: negative length found during unmarshaling');
    const valueOffset = offset;
    offset += length;
    if (offset > end) throw new ProtobufError(END);
    wireFields.push({ ...place, valueOffset, end: offset, ...content(bytes, valueOffset, offset, field) });
  }
  return wireFields;
}

function content(
  bytes: Uint8Array,
  start: number,
  end: number,
  field: MessageField | undefined,
): Pick<WireField, 'value' | 'fields'> {
  if (field?.repeated === 'map') return { fields: readMessage(bytes, entryOf(field), start, end) };
  if (field && typeof field.type !== 'string')
    return { fields: readMessage(bytes, messageOf(field.type.message) ?? [], start, end) };
  const valueBytes = bytes.subarray(start, end);
  if (field?.type === 'double')
    return {
      value: new DataView(valueBytes.buffer, valueBytes.byteOffset, valueBytes.length).getFloat64(0, true),
    };
  return { value: field?.type === 'string' ? textOf(valueBytes) : valueBytes };
}

/** Returns the schema of a map's entry, which protobuf encodes as a message with a key and a value. */
const entryOf = ({ type }: MessageField): readonly MessageField[] => {
  const plain = { repeated: 'no', embedded: false, pointer: false, always: true, omitZero: false } as const;
  return [
    { ...plain, number: 1, name: 'key', type: 'string' },
    { ...plain, number: 2, name: 'value', type },
  ];
};

const wireTypeOf = ({ type, repeated }: MessageField): number => {
  if (repeated === 'map') return 2;
  return type === 'double' ? 1 : type === 'bool' || type === 'int32' || type === 'int64' ? 0 : 2;
};

const goName = (name: string): string => `${name.charAt(0).toUpperCase()}${name.slice(1)}`;

type Json = Record<string, unknown>;

/** Converts a message to JSON. Zero values are left out, unless Go prints them. */
export function jsonOf(name: string, wireFields: readonly WireField[]): unknown {
  const message = messageOf(name) ?? [];
  const form = jsonForms[name];
  if (form) {
    const entries = message.flatMap((field) => {
      const occurrences = wireFields.filter(({ number }) => number === field.number);
      if (occurrences.length === 0) return [];
      return [
        [
          field.name,
          typeof field.type === 'string' ? rawValue(field, occurrences) : jsonValue(field, occurrences),
        ],
      ];
    });
    return form.json(Object.fromEntries(entries));
  }
  const out: Json = {};
  for (const field of message) {
    const occurrences = wireFields.filter(({ number }) => number === field.number);
    if (occurrences.length === 0) continue;
    const value = jsonValue(field, occurrences);
    if (field.embedded && field.repeated === 'list') return value;
    if (field.embedded) Object.assign(out, value);
    else if (field.pointer || field.always || !leftOut(field, value)) out[field.name] = value;
  }
  return isList(message) ? [] : out;
}

/** A scalar field's raw value. Bytes aren't converted to base64. */
const rawValue = ({ repeated }: MessageField, occurrences: readonly WireField[]): unknown =>
  repeated === 'list' ? occurrences.map(({ value }) => value) : occurrences.at(-1)?.value;

function jsonValue(field: MessageField, occurrences: readonly WireField[]): unknown {
  if (field.repeated === 'list') return occurrences.map((item) => single(field.type, item));
  if (field.repeated === 'no') return single(field.type, occurrences.at(-1) as WireField);
  return Object.fromEntries(
    occurrences.map(({ fields = [] }) => {
      const [key, value] = [1, 2].map((number) => fields.find((part) => part.number === number));
      return [key?.value ?? '', value ? single(field.type, value) : zeroOf(field.type)];
    }),
  );
}

function single(type: MessageField['type'], { value, fields = [] }: WireField): unknown {
  if (typeof type !== 'string') return jsonOf(type.message, fields);
  return type === 'bytes' ? base64OfBytes(Array.from(value as Uint8Array)) : value;
}

function zeroOf(type: MessageField['type']): unknown {
  if (typeof type !== 'string') return jsonOf(type.message, []);
  return { string: '', bytes: null, bool: false, int32: 0, int64: 0, double: 0 }[type];
}

/** Whether omitempty leaves this value out. Structs always stay, except for a zero time with omitzero. */
function leftOut({ type, repeated, omitZero }: MessageField, value: unknown): boolean {
  if (repeated !== 'no') return false;
  if (typeof type !== 'string') return omitZero && value === null;
  return value === '' || value === 0 || value === false;
}
