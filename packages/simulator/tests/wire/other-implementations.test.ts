/**
 * Checks the engine's TLS and HTTP/2 bytes against independent implementations: Node's OpenSSL and nghttp2.
 */
import {
  constants,
  createHash,
  createHmac,
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  verify,
  X509Certificate,
} from 'node:crypto';
import { once } from 'node:events';
import { performServerHandshake } from 'node:http2';
import { duplexPair } from 'node:stream';
import { json } from 'node:stream/consumers';
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { RandomStream } from '../../src/sim/random.ts';
import { randomBytes } from '../../src/wire/capture/fields.ts';
import { decrypt } from '../golden/adapters/wire/recorder.ts';

const hash = (...parts: Uint8Array[]) => createHash('sha256').update(Buffer.concat(parts)).digest();
const hmac = (key: Uint8Array, data: Uint8Array) => createHmac('sha256', key).update(data).digest();

function hkdfExpandLabel(secret: Uint8Array, label: string, context: Uint8Array = Buffer.of(), length = 32) {
  const name = Buffer.from(`tls13 ${label}`);
  return hmac(secret, Buffer.of(0, length, name.length, ...name, context.length, ...context, 1)).subarray(
    0,
    length,
  );
}

const keysOf = (secret: Uint8Array) => ({
  key: hkdfExpandLabel(secret, 'key', undefined, 16),
  iv: hkdfExpandLabel(secret, 'iv', undefined, 12),
});

function sharedSecret(privateKey: Uint8Array, ownShare: Uint8Array, otherShare: Uint8Array) {
  const base64 = (bytes: Uint8Array) => Buffer.from(bytes).toString('base64url');
  const key = (share: Uint8Array) => ({ kty: 'OKP', crv: 'X25519', x: base64(share) });
  return diffieHellman({
    privateKey: createPrivateKey({ format: 'jwk', key: { ...key(ownShare), d: base64(privateKey) } }),
    publicKey: createPublicKey({ format: 'jwk', key: key(otherShare) }),
  });
}

test.each([1, 2, 4_000_000_000])(
  "with seed %i, Node's crypto verifies the TLS handshake and decrypts the request",
  async (seed) => {
    const cluster = new Cluster({ seed });
    await cluster.kubectl('run mine --image nginx');
    const wire = await cluster.wire();
    const authority = new X509Certificate((await cluster.certificate('ca.crt')).bytes);
    const hello = wire.record('client', 'ClientHello').bytes.subarray(5);
    const answer = wire.record('server', 'ServerHello').bytes.subarray(5);
    const privateKey = randomBytes(new RandomStream(seed, `TLS ${wire.connection}`), 32);
    const zeros = Buffer.alloc(32);
    const shared = sharedSecret(privateKey, hello.subarray(-32), answer.subarray(-32));
    const handshakeSecret = hmac(hkdfExpandLabel(hmac(zeros, zeros), 'derived', hash()), shared);

    const messages = [hello, answer];
    for (const side of ['server', 'client'] as const) {
      const secret = hkdfExpandLabel(handshakeSecret, `${side[0]} hs traffic`, hash(hello, answer));
      const records = wire.records.filter(({ from, type }) => from === side && type === 'handshake').slice(1);
      messages.push(
        ...records.map(({ bytes }, sequence) => decrypt(bytes, keysOf(secret), sequence).subarray(0, -1)),
      );
      const [list, signature, finished] = messages.slice(-3) as [Buffer, Buffer, Buffer];
      const certificate = new X509Certificate(list.subarray(11, -2));
      expect(certificate.checkIssued(authority) && certificate.verify(authority.publicKey)).toBe(true);
      expect(certificate.raw.includes('For the One Pod book only')).toBe(true);
      const signed = Buffer.concat([
        Buffer.alloc(64, ' '),
        Buffer.from(`TLS 1.3, ${side} CertificateVerify\0`),
        hash(...messages.slice(0, -2)),
      ]);
      const key = { key: certificate.publicKey, padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: 32 };
      expect(verify('sha256', signed, key, signature.subarray(8))).toBe(true);
      expect(finished.subarray(4)).toEqual(
        hmac(hkdfExpandLabel(secret, 'finished'), hash(...messages.slice(0, -1))),
      );
    }

    const mainSecret = hmac(hkdfExpandLabel(handshakeSecret, 'derived', hash()), zeros);
    const keys = keysOf(hkdfExpandLabel(mainSecret, 'c ap traffic', hash(...messages.slice(0, -3))));
    expect(decrypt(wire.record('client', 'DATA').bytes, keys, 2).toString()).toContain('"name":"mine"');
  },
);

test("Node's HTTP/2 server reads a request with long headers and a body that's larger than its window", async () => {
  const cluster = new Cluster();
  const body = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'a' },
    data: { text: 'é<'.repeat(50_000) },
  };
  const note = Array.from({ length: 94 }, (_, index) => String.fromCharCode(33 + index))
    .join('')
    .repeat(200);
  const path = '/api/v1/namespaces/default/configmaps';
  await cluster.request({ method: 'POST', path, query: { fieldManager: 'a b/é' }, headers: { note }, body });
  const { records } = await cluster.wire();
  const [near, far] = duplexPair();
  const session = performServerHandshake(far, {
    settings: { initialWindowSize: 262_144, maxFrameSize: 262_144 },
  });
  session.setLocalWindowSize(26_214_400);
  const received = once(session, 'stream').then(async ([stream, headers]) => ({
    headers,
    body: await json(stream),
  }));
  near.resume();
  for (const { from, type, content } of records) {
    if (from === 'client' && type === 'application_data') near.write(content.bytes);
    await setImmediate();
  }
  expect(await received).toMatchObject({
    headers: { ':path': `${path}?fieldManager=a+b%2F%C3%A9`, note },
    body,
  });
  expect(records.map(({ name }) => name).join()).toContain('CONTINUATION');
  session.destroy();
});
