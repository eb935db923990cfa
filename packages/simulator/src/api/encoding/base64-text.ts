/** Decodes base64 to bytes, and UTF-8 bytes to text. The base64 encoder is in base64.ts. */
import { decodeUtf8 } from './utf8.ts';

declare const atob: (base64: string) => string;

/**
 * Decodes base64 or base64url into a string with one character per byte. Never throws: it skips other
 * characters, and a last digit that doesn't complete a byte. Callers that must reject those check first.
 */
export function fromBase64(text: string): string {
  const digits = text
    .replaceAll('-', '+')
    .replaceAll('_', '/')
    .replace(/[^A-Za-z\d+/]/g, '');
  return atob(digits.length % 4 === 1 ? digits.slice(0, -1) : digits);
}

const decodeByteString = (bytes: string): string | undefined =>
  decodeUtf8(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)));

/** Decodes UTF-8. `bytes` has one character for each byte. Throws if the bytes aren't valid UTF-8. */
export function fromUtf8(bytes: string): string {
  const text = decodeByteString(bytes);
  if (text === undefined) throw new Error('invalid UTF-8');
  return text;
}

/** Decodes a string of bytes (one per character) as UTF-8. Returns invalid input unchanged. */
export const textOrBytes = (bytes: string): string => decodeByteString(bytes) ?? bytes;
