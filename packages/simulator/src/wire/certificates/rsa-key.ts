/**
 * An RSA key of 2048 bits, made from a run's seed (RFC 8017). It consists of 16 small primes, which are much faster to
 * find than two large ones. Any program can verify its signatures, but the key is easy to break: it's for the book only.
 */
import { invert, pow } from '@noble/curves/abstract/modular.js';
import { bytesToNumberBE, numberToBytesBE } from '@noble/curves/utils.js';
import { sha256 } from '@noble/hashes/sha2.js';
import type { RandomStream } from '../../sim/random.ts';
import { bigEndian, concat } from '../capture/fields.ts';
import { paddedHash, type RsaPublicKey } from './rsa.ts';

const KEY_BYTES = 256;
const PRIMES = 16;
const EXPONENT = 65_537n;
const smallPrimes = [3n, 5n, 7n, 11n, 13n, 17n, 19n, 23n, 29n, 31n, 37n, 41n, 43n, 47n];

export class RsaKey implements RsaPublicKey {
  readonly modulus: Uint8Array;
  readonly exponent: Uint8Array = numberToBytesBE(EXPONENT, 3);
  readonly #primes: readonly bigint[];
  readonly #product: bigint;

  constructor(random: RandomStream) {
    this.#primes = Array.from({ length: PRIMES }, () => randomPrime(random));
    this.#product = this.#primes.reduce((product, prime) => product * prime);
    this.modulus = numberToBytesBE(this.#product, KEY_BYTES);
  }

  /** Signs a message with RSASSA-PKCS1-v1_5 and SHA-256, as certificates do. */
  sign(message: Uint8Array): Uint8Array {
    return this.#applyPrivateKey(paddedHash(message, KEY_BYTES));
  }

  /** Signs a message with RSASSA-PSS and SHA-256, as TLS 1.3 does. */
  signPss(message: Uint8Array, salt: Uint8Array): Uint8Array {
    const hash = sha256(concat([new Uint8Array(8), sha256(message), salt]));
    const block = concat([bigEndian(KEY_BYTES - salt.length - hash.length - 1, 1), salt]);
    const mask = concat(
      Array.from({ length: KEY_BYTES / hash.length }, (_, count) =>
        sha256(concat([hash, bigEndian(4, count)])),
      ),
    );
    const masked = block.map((byte, at) => (byte ^ (mask[at] ?? 0)) & (at === 0 ? 0x7f : 0xff));
    return this.#applyPrivateKey(bytesToNumberBE(concat([masked, hash, Uint8Array.of(0xbc)])));
  }

  /** Applies the private key modulo each prime, and combines the results by the Chinese remainder theorem. */
  #applyPrivateKey(number: bigint): Uint8Array {
    let sum = 0n;
    for (const prime of this.#primes) {
      const others = this.#product / prime;
      sum += pow(number % prime, invert(EXPONENT, prime - 1n), prime) * others * invert(others, prime);
    }
    return numberToBytesBE(sum % this.#product, KEY_BYTES);
  }
}

/**
 * Generates a 128-bit prime. Its top eight bits are set, so that the modulus has the full 2048 bits. Fermat's
 * primality test is enough for random candidates.
 */
function randomPrime(random: RandomStream): bigint {
  const fits = (number: bigint) =>
    smallPrimes.every((prime) => number % prime > 0n) &&
    number % EXPONENT !== 1n &&
    pow(2n, number - 1n, number) === 1n;
  let candidate = BigInt(`0xff${random.hex(2 * (KEY_BYTES / PRIMES - 1))}`) | 1n;
  while (!fits(candidate)) candidate += 2n;
  return candidate;
}
