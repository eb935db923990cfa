/** Decodes base64 to bytes, and UTF-8 bytes to text. The base64 encoder is in base64.ts. */
import { BASE64_DIGITS } from './base64.ts';

/** Decodes base64 or base64url into a string with one character per byte. */
export function fromBase64(text: string): string {
  let bits = 0;
  let count = 0;
  let bytes = '';
  for (const digit of text.replace(/=+$/, '').replaceAll('-', '+').replaceAll('_', '/')) {
    bits = ((bits << 6) | BASE64_DIGITS.indexOf(digit)) & 0xffffff;
    count += 6;
    if (count < 8) continue;
    count -= 8;
    bytes += String.fromCharCode((bits >> count) & 255);
  }
  return bytes;
}

/** Decodes UTF-8. `bytes` has one character for each byte. Throws a URIError if the bytes aren't valid UTF-8. */
export const fromUtf8 = (bytes: string): string =>
  decodeURIComponent(
    bytes.replace(/[\s\S]/g, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, '0')}`),
  );

/** Decodes a string of bytes (one per character) as UTF-8. Returns invalid input unchanged. */
export function textOrBytes(bytes: string): string {
  try {
    return fromUtf8(bytes);
  } catch {
    return bytes;
  }
}
