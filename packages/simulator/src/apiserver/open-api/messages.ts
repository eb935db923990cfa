/** Helpers for encoding OpenAPI documents in the protobuf format of Google's gnostic library. */
import { utf8 } from '../../api/encoding/utf8.ts';
import { toYaml } from '../../api/encoding/yaml.ts';

export type Json = Readonly<Record<string, unknown>>;
export type Bytes = Uint8Array;

/** Protobuf's wire type for strings and nested messages. It goes in the low three bits of a tag. */
const LENGTH_DELIMITED = 2;

type Value = Bytes | string | boolean | number | undefined | readonly (Bytes | string)[];

/** Encodes a message from an object keyed by field number. Omits absent, false, zero and empty values. */
export function message(fields: Readonly<Record<number, Value>>): Bytes {
  const parts: (Bytes | readonly number[])[] = [];
  for (const [number, value] of Object.entries(fields)) {
    const tag = Number(number) * 8;
    if (typeof value === 'boolean' || typeof value === 'number') {
      if (value) parts.push([...varint(tag), ...varint(Number(value))]);
      continue;
    }
    const all = Array.isArray(value) ? value : value === undefined || value === '' ? [] : [value];
    for (const each of all as readonly (Bytes | string)[]) {
      const bytes = typeof each === 'string' ? utf8(each) : each;
      parts.push([...varint(tag + LENGTH_DELIMITED), ...varint(bytes.length)], bytes);
    }
  }
  const joined = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    joined.set(part, at);
    at += part.length;
  }
  return joined;
}

function varint(value: number): readonly number[] {
  const bytes: number[] = [];
  let rest = value;
  for (; rest >= 0x80; rest >>>= 7) bytes.push((rest & 0x7f) | 0x80);
  return [...bytes, rest];
}

export const text = (value: unknown): string | undefined => value as string | undefined;
export const texts = (value: unknown): readonly string[] => (value ?? []) as readonly string[];

/** Encodes gnostic's `Any` message, which holds a value as YAML. An object's keys keep their order. */
export function encodeAny(value: unknown): Bytes {
  const isNamed = typeof value === 'object' && value !== null && !Array.isArray(value);
  const lines = isNamed && Object.entries(value).map(([name, each]) => `${name}: ${toYaml(each)}`);
  return message({ 2: lines ? lines.join('') : toYaml(value) });
}

/** Encodes an object as a list of name-value messages, which is how gnostic represents a map. */
export const encodeNamedValues = (object: unknown, encodeValue: (value: Json) => Bytes): readonly Bytes[] =>
  Object.entries((object ?? {}) as Readonly<Record<string, Json>>).map(([name, value]) =>
    message({ 1: name, 2: encodeValue(value) }),
  );

export const extensions = (object: Json): readonly Bytes[] =>
  Object.entries(object)
    .filter(([key]) => key.startsWith('x-'))
    .map(([key, value]) => message({ 1: key, 2: encodeAny(value) }));
