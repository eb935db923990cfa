/**
 * Encodes objects like Go's generated protobuf code. Fields are ordered by number, maps are sorted by key, and zero
 * values are written unless the field is a pointer. Source: the generated.pb.go files of k8s.io/api.
 */
import { fromBase64 } from '../encoding/base64-text.ts';
import { utf8 } from '../encoding/utf8.ts';
import { jsonForms } from './json-forms.ts';
import { isList, type MessageField, messageOf } from './messages.ts';

type Json = Readonly<Record<string, unknown>>;

const VARINT = 0;
const EIGHT_BYTES = 1;
const LENGTH_DELIMITED = 2;

/** Encodes a JSON value as the message `name`. Throws an Error if the schema has no such message. */
export function encodeMessage(name: string, json: unknown): number[] {
  const message = messageOf(name);
  if (!message) throw new Error(`the protobuf schema has no message ${name}`);
  const form = jsonForms[name];
  const value = form ? form.fields(json) : ((json ?? {}) as Json);
  const bytes: number[] = [];
  if (value) for (const field of message) writeField(bytes, field, value);
  return bytes;
}

function writeField(bytes: number[], field: MessageField, object: Json): void {
  const value = field.embedded ? object : object[field.name];
  if (field.repeated === 'list') {
    for (const item of Array.isArray(value) ? value : []) writeValue(bytes, field.number, field.type, item);
  } else if (field.repeated === 'map') {
    const map = (value ?? {}) as Json;
    for (const key of Object.keys(map).sort()) {
      const entry: number[] = [];
      writeValue(entry, 1, 'string', key);
      if (map[key] !== null || field.type !== 'bytes') writeValue(entry, 2, field.type, map[key]);
      writeBytes(bytes, field.number, entry);
    }
  } else if ((value !== undefined && value !== null) || !canBeNil(field)) {
    writeValue(bytes, field.number, field.type, value);
  }
}

/** Whether the field is a pointer or a slice in Go. Such a field isn't written if it's missing. */
function canBeNil({ pointer, type }: MessageField): boolean {
  if (pointer || type === 'bytes') return true;
  if (typeof type === 'string') return false;
  return isList(messageOf(type.message) ?? []);
}

/** Writes a value with its tag. A missing value is written as zero. */
function writeValue(bytes: number[], number: number, type: MessageField['type'], value: unknown): void {
  if (typeof type !== 'string') return writeBytes(bytes, number, encodeMessage(type.message, value));
  switch (type) {
    case 'string':
      return writeBytes(bytes, number, utf8((value as string | null | undefined) ?? ''));
    case 'bytes':
      return writeBytes(bytes, number, typeof value === 'string' ? bytesOf(value) : (value as number[]));
    case 'bool':
    case 'int32':
    case 'int64':
      writeVarint(bytes, number * 8 + VARINT);
      return writeVarint(bytes, Number(value ?? 0));
    case 'double': {
      writeVarint(bytes, number * 8 + EIGHT_BYTES);
      const eight = new DataView(new ArrayBuffer(8));
      eight.setFloat64(0, Number(value ?? 0), true);
      bytes.push(...new Uint8Array(eight.buffer));
    }
  }
}

/** Encodes a length-delimited field whose content is already encoded. */
export function delimited(number: number, content: ArrayLike<number>): number[] {
  const bytes: number[] = [];
  writeBytes(bytes, number, content);
  return bytes;
}

function writeBytes(bytes: number[], number: number, content: ArrayLike<number>): void {
  writeVarint(bytes, number * 8 + LENGTH_DELIMITED);
  writeVarint(bytes, content.length);
  for (let index = 0; index < content.length; index++) bytes.push(content[index] as number);
}

/** The largest int64. It's a BigInt, because a JavaScript number would round it up and out of range. */
const INT64_MAX = 0x7fff_ffff_ffff_ffffn;

/** Writes seven bits per byte, lowest first. A negative number is written as a 64-bit two's complement. */
function writeVarint(bytes: number[], value: number): void {
  if (value < 0 || value > Number.MAX_SAFE_INTEGER)
    return writeLongVarint(bytes, BigInt.asUintN(64, value < Number(INT64_MAX) ? BigInt(value) : INT64_MAX));
  let rest = value;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes.push((rest % 0x80) | 0x80);
  bytes.push(rest);
}

function writeLongVarint(bytes: number[], value: bigint): void {
  let rest = value;
  for (; rest >= 0x80n; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80);
  bytes.push(Number(rest));
}

const bytesOf = (base64: string): number[] =>
  Array.from(fromBase64(base64), (character) => character.charCodeAt(0));
