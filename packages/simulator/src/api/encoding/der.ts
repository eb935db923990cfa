/** Reads DER (X.690), the encoding of certificates. Each value has a tag, a length and contents, which can be more values. */

export interface DerValue {
  readonly tag: number;
  /** The offset of the value's tag. The next two fields are the offsets of its contents and of the next value. */
  readonly offset: number;
  readonly contentOffset: number;
  readonly end: number;
  /** The values inside this one, if it's a sequence or a set. */
  readonly parts: readonly DerValue[];
}

export const tags = {
  boolean: 0x01,
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  objectIdentifier: 0x06,
  utcTime: 0x17,
  sequence: 0x30,
} as const;

const CONSTRUCTED = 0x20;

/** Reads the value at `offset`. Throws a RangeError if the bytes are truncated or aren't valid DER. */
export function readDer(bytes: Uint8Array, offset = 0, limit: number = bytes.length): DerValue {
  const tag = byteAt(bytes, offset, limit);
  const first = byteAt(bytes, offset + 1, limit);
  const lengthBytes = first < 0x80 ? 0 : first & 0x7f;
  let length = first < 0x80 ? first : 0;
  for (let i = 0; i < lengthBytes; i++) length = length * 256 + byteAt(bytes, offset + 2 + i, limit);
  const contentOffset = offset + 2 + lengthBytes;
  const end = contentOffset + length;
  if (end > limit)
    throw new RangeError(
      `This isn't a certificate, or it's incomplete. It ends in the middle of a value, at byte ${offset}.`,
    );
  const parts: DerValue[] = [];
  if (tag & CONSTRUCTED)
    for (let at = contentOffset; at < end; at = parts.at(-1)?.end ?? end) parts.push(readDer(bytes, at, end));
  return { tag, offset, contentOffset, end, parts };
}

function byteAt(bytes: Uint8Array, offset: number, limit: number): number {
  const byte = offset < limit ? bytes[offset] : undefined;
  if (byte === undefined)
    throw new RangeError(`This isn't a certificate, or it's incomplete. It ends at byte ${offset}.`);
  return byte;
}

export const contentOf = (bytes: Uint8Array, { contentOffset, end }: DerValue): Uint8Array =>
  bytes.subarray(contentOffset, end);

/** Formats an object identifier, such as `2.5.4.3`. */
export function objectIdentifier(content: Uint8Array): string {
  const numbers: number[] = [];
  let number = 0;
  for (const byte of content) {
    number = number * 128 + (byte & 0x7f);
    if (byte & 0x80) continue;
    if (numbers.length === 0) numbers.push(Math.min(2, Math.floor(number / 40)));
    numbers.push(numbers.length === 1 ? number - 40 * (numbers[0] ?? 0) : number);
    number = 0;
  }
  return numbers.join('.');
}
