/**
 * Signs service account tokens, which are JWTs (RFC 7519). The header says RS256, as in a real cluster. The signature
 * has the length of an RS256 signature, but is made with HMAC-SHA256 and a key that only this server has.
 * Source: pkg/serviceaccount/{jwt,claims}.go.
 */
import { base64Url } from '../../api/encoding/base64.ts';
import { hmacSha256 } from '../../api/encoding/sha256.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import type { RandomStream } from '../../sim/random.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { EPOCH_SECONDS } from '../../sim/time.ts';

/** Every token's issuer (`iss`). The API server also requires this same URL in a token's audience (`aud`). */
export const SERVICE_ACCOUNT_ISSUER = 'https://kubernetes.default.svc.cluster.local';

interface Reference {
  readonly name: string;
  readonly uid?: string;
}

/** A token's JWT claims. Times are seconds since 1970. */
export interface Claims {
  readonly aud: readonly string[];
  readonly exp: number;
  readonly iat: number;
  readonly iss: string;
  readonly jti: string;
  readonly 'kubernetes.io': {
    readonly namespace: string;
    readonly node?: Reference;
    readonly pod?: Reference;
    readonly secret?: Reference;
    readonly serviceaccount: Reference;
    readonly warnafter?: number;
  };
  readonly nbf: number;
  readonly sub: string;
}

const header = { alg: 'RS256', kid: 'WXHf-6xfr1aCBHTSxGZjzvA1YsGO7TsMffaF8mO8PGA' };
const SIGNATURE_BYTES = 256;

export class TokenIssuer {
  readonly #sim: Simulation;
  readonly #random: RandomStream;
  /** The signing key. By default, it's derived from the simulation's random seed. */
  key: readonly number[] | undefined;

  constructor(sim: Simulation) {
    this.#sim = sim;
    this.#random = sim.random('service-account-tokens');
  }

  /** Returns the simulated time, in seconds since 1970. */
  now(): number {
    return EPOCH_SECONDS + Math.floor(this.#sim.now / 1_000_000);
  }

  /**
   * Issues a token that stops being valid if one of the `bound` objects is deleted. Returns a function that
   * produces the signed token. Signing is put off because most Pods never read their token.
   */
  issue(
    subject: { readonly namespace: string; readonly name: string; readonly uid: string },
    audiences: readonly string[],
    lifetimeSeconds: number,
    bound: Pick<Claims['kubernetes.io'], 'node' | 'pod' | 'secret'>,
    warnAfterSeconds?: number,
  ): () => string {
    const { namespace, name, uid } = subject;
    const { node, pod, secret } = bound;
    const now = this.now();
    const claims: Claims = {
      aud: audiences,
      exp: now + lifetimeSeconds,
      iat: now,
      iss: SERVICE_ACCOUNT_ISSUER,
      jti: this.#random.uuid(),
      'kubernetes.io': {
        namespace,
        ...(node && { node }),
        ...(pod && { pod }),
        ...(secret && { secret }),
        serviceaccount: { name, uid },
        ...(warnAfterSeconds && { warnafter: now + warnAfterSeconds }),
      },
      nbf: now,
      sub: `system:serviceaccount:${namespace}:${name}`,
    };
    return signer(this.#key(), claims);
  }

  /** Computes a token's signature. `signed` is the text to sign: `header.payload`. */
  signature(signed: string): string {
    return signature(this.#key(), signed);
  }

  #key(): readonly number[] {
    return (this.key ??= utf8(this.#random.hex(64)));
  }
}

const signer = (key: readonly number[], claims: Claims) => (): string => {
  const signed = [header, claims].map((part) => base64Url(utf8(JSON.stringify(part)))).join('.');
  return `${signed}.${signature(key, signed)}`;
};

function signature(key: readonly number[], signed: string): string {
  const digest = hmacSha256(key, utf8(signed));
  const bytes: number[] = [];
  for (let part = 0; bytes.length < SIGNATURE_BYTES; part++)
    bytes.push(...hmacSha256(key, [...digest, part]));
  return base64Url(bytes);
}
