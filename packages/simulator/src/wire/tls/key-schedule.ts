/** Derives the traffic keys from the shared secret (RFC 8446, section 7), for TLS_AES_128_GCM_SHA256. */
import { expand, extract } from '@noble/hashes/hkdf.js';
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bigEndian, bytesOf, concat, type Side } from '../capture/fields.ts';

/** What one side of a connection encrypts with. The other side has the same keys, and decrypts with them. */
export interface TrafficKeys {
  /** The 16 bytes of the AES key. */
  readonly key: Uint8Array;
  /** 12 bytes that are combined with each record's number, so no two records are encrypted the same way. */
  readonly iv: Uint8Array;
  /** The traffic secret from which `key` and `iv` are derived. */
  readonly secret: Uint8Array;
}

const EMPTY = new Uint8Array();
const ZEROS = new Uint8Array(32);

function expandLabel(secret: Uint8Array, label: string, context: Uint8Array, length = 32): Uint8Array {
  const parts = [bytesOf(`tls13 ${label}`), context];
  const withLength = parts.flatMap((part) => [bigEndian(1, part.length), part]);
  return expand(sha256, secret, concat([bigEndian(2, length), ...withLength]), length);
}

const nextSecret = (previous: Uint8Array, input: Uint8Array): Uint8Array =>
  extract(sha256, input, expandLabel(previous, 'derived', sha256(EMPTY)));

/** The keys for one phase of a connection. They also depend on the hash of the handshake messages so far. */
export function trafficKeys(
  shared: Uint8Array,
  phase: 'handshake' | 'application',
  transcript: Uint8Array,
): Record<Side, TrafficKeys> {
  const handshakeSecret = nextSecret(extract(sha256, ZEROS), shared);
  const [base, label] =
    phase === 'handshake' ? [handshakeSecret, 'hs'] : [nextSecret(handshakeSecret, ZEROS), 'ap'];
  const keysOf = (side: 'c' | 's'): TrafficKeys => {
    const secret = expandLabel(base, `${side} ${label} traffic`, transcript);
    return { key: expandLabel(secret, 'key', EMPTY, 16), iv: expandLabel(secret, 'iv', EMPTY, 12), secret };
  };
  return { client: keysOf('c'), server: keysOf('s') };
}

/** The content of a Finished message. */
export const verifyData = ({ secret }: TrafficKeys, transcript: Uint8Array): Uint8Array =>
  hmac(sha256, expandLabel(secret, 'finished', EMPTY), transcript);
