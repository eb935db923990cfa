/** RSA signatures of the kind that most clusters' certificates have: RSASSA-PKCS1-v1_5 with SHA-256 (RFC 8017, 8.2.2). */
import { pow } from '@noble/curves/abstract/modular.js';
import { bytesToNumberBE as numberOf } from '@noble/curves/utils.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';

export interface RsaPublicKey {
  readonly modulus: Uint8Array;
  readonly exponent: Uint8Array;
}

/** The DER prefix that marks a hash as SHA-256. */
const HASH_IS_SHA256 = '3031300d060960864801650304020105000420';

/** Whether the owner of the key has signed these bytes. */
export function isSignedWith(key: RsaPublicKey, signed: Uint8Array, signature: Uint8Array): boolean {
  const opened = pow(numberOf(signature), numberOf(key.exponent), numberOf(key.modulus));
  return opened === paddedHash(signed, signature.length);
}

/** Returns a message's SHA-256 hash, padded to `length` bytes as PKCS #1 v1.5 requires. */
export function paddedHash(message: Uint8Array, length: number): bigint {
  const hash = `00${HASH_IS_SHA256}${bytesToHex(sha256(message))}`;
  return BigInt(`0x0001${hash.padStart(2 * length - 4, 'f')}`);
}
