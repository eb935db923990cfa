/** Writes the parts of a certificate in DER (X.690). der.ts reads them. */
import { tags } from './der.ts';
import { utf8 } from './utf8.ts';

export type Bytes = readonly number[];

/** `subjectKeyIdentifier` of the cluster's certificate authority. */
export const AUTHORITY_KEY_ID = '7493e835945c231f85557a0669e76f62fc2d7298';

const [SET, PRINTABLE_STRING, UTF8_STRING, GENERALIZED_TIME] = [0x31, 0x13, 0x0c, 0x18];

export const encodeExtension = (id: string, value: Bytes, isCritical = false): Bytes =>
  der(
    tags.sequence,
    objectIdentifier(id),
    isCritical ? der(tags.boolean, [0xff]) : [],
    der(tags.octetString, value),
  );

/** Encodes a value: its tag, its length, and then its parts. */
export function der(tag: number, ...parts: readonly Bytes[]): Bytes {
  const content = parts.flat();
  const length: number[] = [];
  for (let rest = content.length; rest > 0; rest >>= 8) length.unshift(rest & 255);
  return [tag, ...(content.length < 128 ? [content.length] : [128 + length.length, ...length]), ...content];
}

export function objectIdentifier(id: string): Bytes {
  const [first = 0, second = 0, ...rest] = id.split('.').map(Number);
  const septets = (number: number): number[] =>
    number < 128 ? [number] : [...septets(number >> 7).map((byte) => byte | 128), number & 127];
  return der(tags.objectIdentifier, [40 * first + second, ...rest.flatMap(septets)]);
}

/** Encodes a certificate's subject or issuer. Values of the same type are grouped in one set. */
export const encodeName = (values: readonly (readonly [type: string, texts: readonly string[]])[]): Bytes =>
  der(
    tags.sequence,
    ...values.flatMap(([type, texts]) =>
      texts.length > 0
        ? [der(SET, ...texts.map((text) => der(tags.sequence, objectIdentifier(type), encodeString(text))))]
        : [],
    ),
  );

const encodeString = (text: string): Bytes =>
  der(/^[\w '()+,\-./:=?]*$/.test(text) && !text.includes('_') ? PRINTABLE_STRING : UTF8_STRING, utf8(text));

/** Encodes an RFC 3339 time in UTC. Until 2049, the year has two digits: `261224211722Z`. */
export function encodeTime(text: string): Bytes {
  const digits = text.replace(/[-:T]/g, '');
  return text < '2050' ? der(tags.utcTime, utf8(digits.slice(2))) : der(GENERALIZED_TIME, utf8(digits));
}
