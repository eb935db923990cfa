/** The TLS key exchange, which gives both sides a shared secret. It uses X25519, alone or with ML-KEM. */
import { x25519 } from '@noble/curves/ed25519.js';
import type { RandomStream } from '../../sim/random.ts';
import { concat, randomBytes } from '../capture/fields.ts';
import type { groups } from './parameters.ts';

export interface KeyShare {
  readonly group: keyof typeof groups;
  readonly bytes: Uint8Array;
}

export interface KeyExchange {
  readonly clientShares: readonly KeyShare[];
  readonly serverShare: KeyShare;
  readonly secret: Uint8Array;
}

export async function exchangeKeys(group: KeyShare['group'], random: RandomStream): Promise<KeyExchange> {
  const [clientSecret, serverSecret] = [randomBytes(random, 32), randomBytes(random, 32)];
  const client: KeyShare = { group: 'x25519', bytes: x25519.scalarMult(clientSecret, x25519.GuBytes) };
  const server: KeyShare = { group: 'x25519', bytes: x25519.scalarMult(serverSecret, x25519.GuBytes) };
  const secret = x25519.scalarMult(clientSecret, server.bytes);
  if (group === 'x25519') return { clientShares: [client], serverShare: server, secret };

  const { ml_kem768 } = await import('@noble/post-quantum/ml-kem.js');
  const { publicKey } = ml_kem768.keygen(randomBytes(random, 64));
  const { cipherText, sharedSecret } = ml_kem768.encapsulate(publicKey, randomBytes(random, 32));
  return {
    clientShares: [{ group, bytes: concat([publicKey, client.bytes]) }, client],
    serverShare: { group, bytes: concat([cipherText, server.bytes]) },
    secret: concat([sharedSecret, secret]),
  };
}
