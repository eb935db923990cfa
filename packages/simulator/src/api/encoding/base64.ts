/** Base64 with padding (RFC 4648), as used in a Secret's `data`. */
import { utf8 } from './utf8.ts';

declare const btoa: (bytes: string) => string;

export const BASE64_DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

export const base64 = (text: string): string => base64OfBytes(utf8(text));

export const base64OfBytes = (bytes: readonly number[]): string =>
  btoa(bytes.map((byte) => String.fromCharCode(byte)).join(''));

/** Base64url without padding, as used in the parts of a token. */
export const base64Url = (bytes: readonly number[]): string =>
  base64OfBytes(bytes).replace(/[+/=]/g, (digit) => (digit === '+' ? '-' : digit === '/' ? '_' : ''));
