/** Decodes times, quantities and bytes, which are strings in JSON but have their own types in Go. */

import { canonicalQuantity, quantityError } from '../canonical-quantities.ts';
import { base64OfBytes } from '../encoding/base64.ts';
import { fromBase64 } from '../encoding/base64-text.ts';
import { DecodeError } from './decode-error.ts';
import { goTimeError, utcTime } from './go-time.ts';
import { NumberText } from './json-values.ts';

/** Converts a time to UTC. Throws a DecodeError if the time is invalid. */
export function readTime(value: string, fractionDigits: 0 | 6): string {
  const error = goTimeError(value, fractionDigits);
  if (error) throw new DecodeError(error);
  return utcTime(value, fractionDigits);
}

export function readQuantity(value: unknown): string {
  const text = value instanceof NumberText ? value.text : typeof value === 'number' ? String(value) : value;
  const trimmed = typeof text === 'string' ? text.trim() : text;
  const error = quantityError(trimmed);
  if (error) throw new DecodeError(error);
  return canonicalQuantity(String(trimmed));
}

/** Normalizes base64 as Go does. Line breaks are removed, and `QR==` becomes `QQ==` (both decode to `A`). */
export function readBase64(text: string): { readonly bare: string; readonly error: DecodeError | undefined } {
  const bare = text.replace(/[\r\n]/g, '');
  const at = illegalBase64(bare);
  if (at !== undefined) return { bare, error: new DecodeError(`illegal base64 data at input byte ${at}`) };
  const last = base64OfBytes(Array.from(fromBase64(bare.slice(-4)), (byte) => byte.charCodeAt(0)));
  return { bare: bare.slice(0, -4) + last, error: undefined };
}

/** The index at which Go reports illegal base64 data, or undefined if the data is valid. */
export function illegalBase64(bare: string, isPadded = true): number | undefined {
  const end = /[^A-Za-z0-9+/]/.exec(bare)?.index ?? bare.length;
  const digits = end % 4;
  if (end === bare.length) return digits === 0 || (digits > 1 && !isPadded) ? undefined : end - digits;
  if (!isPadded || bare[end] !== '=' || digits < 2) return end;
  if (digits === 2 && bare[end + 1] !== '=') return end + 1 === bare.length ? bare.length : end;
  const padded = end + 4 - digits;
  return padded < bare.length ? padded : undefined;
}
