/**
 * A stream of seeded random numbers. Each component has its own stream, so an extra draw in one component doesn't
 * change the numbers of another. The generator is xoshiro128** (Blackman and Vigna). Its state comes from splitmix32,
 * applied to the seed and the FNV-1a hash of the stream's name.
 */
export class RandomStream {
  readonly #state: number[];

  constructor(seed: number, name: string) {
    let hash = 0x811c9dc5;
    for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), 0x01000193);
    let mix = (seed ^ hash) >>> 0;
    this.#state = [0, 0, 0, 0].map(() => {
      mix = (mix + 0x9e3779b9) >>> 0;
      let z = Math.imul(mix ^ (mix >>> 16), 0x85ebca6b);
      z = Math.imul(z ^ (z >>> 13), 0xc2b2ae35);
      return z ^ (z >>> 16);
    });
  }

  /** The next 32 bits, as an unsigned integer. */
  bits(): number {
    const s = this.#state as [number, number, number, number];
    const product = Math.imul(s[1], 5);
    const result = Math.imul((product << 7) | (product >>> 25), 9) >>> 0;
    const shifted = s[1] << 9;
    s[2] ^= s[0];
    s[3] ^= s[1];
    s[1] ^= s[2];
    s[0] ^= s[3];
    s[2] ^= shifted;
    s[3] = (s[3] << 11) | (s[3] >>> 21);
    return result;
  }

  /** An integer from 0 to `bound` - 1. `bound` can be at most 2^32. */
  below(bound: number): number {
    return Math.floor((this.bits() / 0x1_0000_0000) * bound);
  }

  /** A random string of `length` characters from `alphabet`. */
  text(length: number, alphabet: string): string {
    let out = '';
    for (let i = 0; i < length; i++) out += alphabet[this.below(alphabet.length)];
    return out;
  }

  /** `length` random hexadecimal digits, as in a container id. */
  hex(length: number): string {
    return this.text(length, '0123456789abcdef');
  }

  /** A random suffix for `generateName`. Source: k8s.io/apimachinery/pkg/util/rand, `String`. */
  suffix(length = 5): string {
    return this.text(length, 'bcdfghjklmnpqrstvwxz2456789');
  }

  /** A version 4 UUID (RFC 9562). */
  uuid(): string {
    const start = `${this.hex(8)}-${this.hex(4)}-4${this.hex(4).slice(1)}`;
    const end = `${this.hex(4).slice(1)}-${this.hex(12)}`;
    return `${start}-${'89ab'[this.below(4)]}${end}`;
  }
}
