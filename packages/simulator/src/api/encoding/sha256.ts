/** SHA-256 (FIPS 180-4), for fingerprints and signatures. */

export function sha256(message: readonly number[]): number[] {
  const { length } = message;
  // The padded length: the message, the byte 0x80 and an 8-byte length, rounded up to a multiple of 64.
  const end = (length + 72) & ~63;
  const byteAt = (at: number): number => (at < length ? (message[at] as number) : at === length ? 0x80 : 0);
  hash.set(INITIAL);
  for (let at = 0; at < end; ) {
    for (let i = 0; i < 16; i++)
      words[i] = (byteAt(at++) << 24) | (byteAt(at++) << 16) | (byteAt(at++) << 8) | byteAt(at++);
    if (at === end) words[15] = length * 8;
    compress();
  }
  const digest: number[] = [];
  for (const word of hash) digest.push(word >>> 24, (word >>> 16) & 255, (word >>> 8) & 255, word & 255);
  return digest;
}

/** HMAC (RFC 2104) with SHA-256. */
export function hmacSha256(key: readonly number[], message: readonly number[]): number[] {
  const block = [...(key.length > 64 ? sha256(key) : key)];
  while (block.length < 64) block.push(0);
  const inner = sha256(block.map((byte) => byte ^ 0x36).concat(message));
  return sha256(block.map((byte) => byte ^ 0x5c).concat(inner));
}

export const hexadecimal = (bytes: readonly number[]): string =>
  bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('');

/** A SHA-256 constant: the first 32 bits of the fractional part of a prime's square root or cube root. */
function rootBits(prime: number, degree: 2 | 3): number {
  const power = BigInt(prime) << BigInt(32 * degree);
  let root = 0n;
  for (let bit = 1n << 36n; bit > 0n; bit >>= 1n) {
    const next = root + bit;
    if (next * next * (degree === 3 ? next : 1n) <= power) root = next;
  }
  return Number(BigInt.asUintN(32, root));
}

const primes: number[] = [];
for (let next = 2; primes.length < 64; next++)
  if (primes.every((prime) => next % prime !== 0)) primes.push(next);
const INITIAL = primes.slice(0, 8).map((prime) => rootBits(prime, 2));
const CONSTANTS = Int32Array.from(primes, (prime) => rootBits(prime, 3));

/** Scratch buffers, which all calls share. */
const hash = new Int32Array(8);
const words = new Int32Array(64);

const rotated = (word: number, by: number): number => (word >>> by) | (word << (32 - by));

function messageScheduleWord(i: number): number {
  const a = words[i - 15] as number;
  const b = words[i - 2] as number;
  const sigma0 = rotated(a, 7) ^ rotated(a, 18) ^ (a >>> 3);
  const sigma1 = rotated(b, 17) ^ rotated(b, 19) ^ (b >>> 10);
  return ((words[i - 16] as number) + sigma0 + (words[i - 7] as number) + sigma1) | 0;
}

/** Mixes the block in `words` into `hash`. */
function compress(): void {
  for (let i = 16; i < 64; i++) words[i] = messageScheduleWord(i);
  let [a = 0, b = 0, c = 0, d = 0, e = 0, f = 0, g = 0, h = 0] = hash;
  for (let i = 0; i < 64; i++) {
    const sum = rotated(e, 6) ^ rotated(e, 11) ^ rotated(e, 25);
    const first = (h + sum + ((e & f) ^ (~e & g)) + (CONSTANTS[i] as number) + (words[i] as number)) | 0;
    const second = (rotated(a, 2) ^ rotated(a, 13) ^ rotated(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
    h = g;
    g = f;
    f = e;
    e = (d + first) | 0;
    d = c;
    c = b;
    b = a;
    a = (first + second) | 0;
  }
  const working = [a, b, c, d, e, f, g, h];
  for (let i = 0; i < 8; i++) hash[i] = ((hash[i] as number) + (working[i] as number)) | 0;
}
