/** Helpers that build protocol messages from labeled fields, so that a viewer can explain every byte. */
import { decodeUtf8, utf8Encoder } from '../../api/encoding/utf8.ts';
import { byteRow } from '../../display/byte-row.ts';
import type { ByteRow } from '../../display/display.ts';
import type { RandomStream } from '../../sim/random.ts';

export type Side = 'client' | 'server';

export const peerOf = (side: Side): Side => (side === 'client' ? 'server' : 'client');

/** A labeled byte range (`end` is exclusive). Nested fields follow their parent, with a greater `depth`. */
export interface Field {
  readonly start: number;
  readonly end: number;
  readonly depth: number;
  readonly name: string;
  readonly value: string;
}

export interface LabeledBytes {
  readonly bytes: Uint8Array;
  readonly fields: readonly Field[];
}

export const byteCount = (count: number): string => `${count} ${count === 1 ? 'byte' : 'bytes'}`;

/** Encodes text as UTF-8. The copy is for the build's VM, whose `TextEncoder` belongs to another realm. */
export const bytesOf = (text: string): Uint8Array => new Uint8Array(utf8Encoder.encode(text));

/** Reads UTF-8. If the bytes aren't UTF-8, each one becomes a character. */
export const textOf = (bytes: Uint8Array): string =>
  decodeUtf8(bytes) ?? Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');

export const randomBytes = (random: RandomStream, length: number): Uint8Array =>
  Uint8Array.from({ length }, () => random.below(256));

export function bigEndian(size: number, number: number): Uint8Array {
  const bytes = new Uint8Array(size);
  for (let at = size - 1, rest = number; at >= 0; at--, rest = Math.floor(rest / 256)) bytes[at] = rest % 256;
  return bytes;
}

export const numberOf = (bytes: Uint8Array): number => bytes.reduce((sum, byte) => sum * 256 + byte, 0);

export function concat(parts: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const part of parts) {
    bytes.set(part, offset);
    offset += part.length;
  }
  return bytes;
}

/** Splits bytes into chunks of at most `size`. An empty input gives one empty chunk. */
export const chunks = (bytes: Uint8Array, size: number): Uint8Array[] =>
  Array.from({ length: Math.ceil(bytes.length / size) || 1 }, (_, index) =>
    bytes.subarray(index * size, (index + 1) * size),
  );

export const field = (
  name: string,
  bytes: Uint8Array,
  value: string = byteCount(bytes.length),
): LabeledBytes => ({
  bytes,
  fields: bytes.length > 0 ? [{ start: 0, end: bytes.length, depth: 0, name, value }] : [],
});

export const uint = (
  name: string,
  size: number,
  number: number,
  value: string = String(number),
): LabeledBytes => field(name, bigEndian(size, number), value);

export const text = (name: string, value: string): LabeledBytes => field(name, bytesOf(value), value.trim());

export function join(parts: readonly LabeledBytes[]): LabeledBytes {
  const fields: Field[] = [];
  let offset = 0;
  for (const part of parts) {
    for (const each of part.fields)
      fields.push({ ...each, start: each.start + offset, end: each.end + offset });
    offset += part.bytes.length;
  }
  return { bytes: concat(parts.map(({ bytes }) => bytes)), fields };
}

/** A field that consists of other fields. */
export function group(name: string, parts: readonly LabeledBytes[], value?: string): LabeledBytes {
  const { bytes, fields } = join(parts);
  const inside = fields.map((each) => ({ ...each, depth: each.depth + 1 }));
  return { bytes, fields: [...field(name, bytes, value).fields, ...inside] };
}

/** Puts the length of the parts in front of them, as a number of `size` bytes. */
export function lengthPrefixed(size: number, ...parts: readonly LabeledBytes[]): LabeledBytes {
  const content = join(parts);
  return join([uint('length', size, content.bytes.length), content]);
}

/** Returns a range of the bytes, with the overlapping fields clipped to that range. */
export function slice({ bytes, fields }: LabeledBytes, from: number, to: number): LabeledBytes {
  return {
    bytes: bytes.subarray(from, to),
    fields: fields
      .filter(({ start, end }) => start < to && end > from)
      .map((each) => ({
        ...each,
        start: Math.max(each.start - from, 0),
        end: Math.min(each.end, to) - from,
      })),
  };
}

export const byteRows = ({ bytes, fields }: LabeledBytes): ByteRow[] =>
  fields.map(({ start, end, depth, name, value }) =>
    byteRow(bytes, start, end, depth, value ? `${name}: ${value}` : name),
  );
