import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readFlights, type WireRecording } from '../../../../src/generator/content/evidence/handshake.ts';

const recording = JSON.parse(
  readFileSync('packages/simulator/tests/golden/recordings/wire/run-warm.json', 'utf8'),
) as WireRecording;

test('kubectl’s recorded connection has five flights of packets, with the POST in the last', () => {
  const flights = readFlights(recording).map(
    ({ from, messages }) =>
      `${from}: ${messages.map(({ name, of }) => name + (of ? ` ${of}` : '')).join(', ')}`,
  );
  expect(flights).toEqual([
    'client: SYN',
    'server: SYN, ACK',
    'client: ACK, ClientHello',
    'server: ServerHello, EncryptedExtensions, CertificateRequest, Certificate kube-apiserver, CertificateVerify, Finished',
    'client: Certificate kubernetes-admin, CertificateVerify, Finished, POST',
  ]);
});

test('only ClientHello and ServerHello are unencrypted', () => {
  const tls = readFlights(recording)
    .flatMap(({ messages }) => messages)
    .filter(({ bytes }) => bytes !== undefined);
  expect(tls.filter(({ encrypted }) => !encrypted)).toEqual([
    { name: 'ClientHello', bytes: 286, encrypted: false },
    { name: 'ServerHello', bytes: 122, encrypted: false },
  ]);
});

test('readFlights throws if no request follows the handshake', () => {
  expect(() => readFlights({ tcp: [], connections: [] })).toThrow('no request follows the handshake');
});
