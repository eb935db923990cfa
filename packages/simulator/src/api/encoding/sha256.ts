/** SHA-256 for fingerprints and signatures, on the plain arrays of bytes that the other encodings use. */
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 as hash } from '@noble/hashes/sha2.js';

export const sha256 = (message: readonly number[]): number[] => [...hash(Uint8Array.from(message))];

/** HMAC (RFC 2104) with SHA-256. */
export const hmacSha256 = (key: readonly number[], message: readonly number[]): number[] => [
  ...hmac(hash, Uint8Array.from(key), Uint8Array.from(message)),
];

export const hexadecimal = (bytes: readonly number[]): string =>
  bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('');
