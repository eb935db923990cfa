/** Both sides of a TLS 1.3 handshake in which the server asks for the client's certificate (RFC 8446, section 2). */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { RandomStream } from '../../sim/random.ts';
import { bytesOf, concat, type LabeledBytes, randomBytes, type Side, uint } from '../capture/fields.ts';
import type { Certificate } from '../certificates/certificate.ts';
import type { Identity } from '../certificates/certificate-files.ts';
import { TLS_HANDSHAKE_MICROS } from '../dial-tcp-tls.ts';
import { exchangeKeys } from './key-exchange.ts';
import { type TrafficKeys, trafficKeys, verifyData } from './key-schedule.ts';
import {
  certificateMessage,
  certificateRequest,
  certificateVerify,
  clientHello,
  encryptedExtensions,
  finished,
  serverHello,
} from './messages.ts';
import { negotiate, type TlsOffer } from './negotiation.ts';
import type { RecordLayer } from './record-layer.ts';

export interface HandshakeOptions {
  readonly endsAt: number;
  readonly offer: TlsOffer;
  readonly server: Identity;
  readonly client: Identity | undefined;
  /** The authority whose certificates the server asks for. */
  readonly authority: Certificate;
  /** Whether the client rejects the server's certificate. */
  readonly isRefused: boolean;
  readonly random: RandomStream;
}

export interface Handshake {
  readonly protocol: string | undefined;
  readonly handshakeKeys: Readonly<Record<Side, TrafficKeys>>;
  readonly keys: Readonly<Record<Side, TrafficKeys>>;
  readonly keyLog: string;
}

export async function shakeHands(layer: RecordLayer, options: HandshakeOptions): Promise<Handshake> {
  const { endsAt, offer, random } = options;
  const choice = negotiate(offer);
  const { clientShares, serverShare, secret } = await exchangeKeys(choice.group, random);
  const [clientRandom, sessionId] = [randomBytes(random, 32), randomBytes(random, 32)];
  const messages = sha256.create();
  const transcript = () => messages.clone().digest();
  let at = endsAt - TLS_HANDSHAKE_MICROS;

  const send = (from: Side, content: LabeledBytes) => {
    messages.update(content.bytes);
    layer.write('handshake', { at, from, content });
  };
  const startEncrypting = (from: Side) => {
    layer.write('change_cipher_spec', { at, from, content: uint('ChangeCipherSpec', 1, 1) });
    layer.useKeys(from, handshakeKeys[from]);
  };
  const authenticate = (from: Side) => {
    const identity = options[from];
    send(from, certificateMessage(identity?.certificate));
    const signed = concat([bytesOf(`${' '.repeat(64)}TLS 1.3, ${from} CertificateVerify\0`), transcript()]);
    if (identity) send(from, certificateVerify(identity.key.signPss(signed, randomBytes(random, 32))));
    send(from, finished(verifyData(handshakeKeys[from], transcript())));
  };

  send('client', clientHello(offer, clientRandom, sessionId, clientShares));

  at += TLS_HANDSHAKE_MICROS / 2;
  send('server', serverHello(choice, randomBytes(random, 32), sessionId, serverShare));
  const handshakeKeys = trafficKeys(secret, 'handshake', transcript());
  startEncrypting('server');
  send('server', encryptedExtensions(offer, choice));
  send('server', certificateRequest(options.authority));
  authenticate('server');
  const keys = trafficKeys(secret, 'application', transcript());
  layer.useKeys('server', keys.server);

  at = endsAt;
  startEncrypting('client');
  if (options.isRefused) layer.alert(at, 'client', 'bad_certificate');
  else authenticate('client');
  layer.useKeys('client', keys.client);

  const keyLog = Object.entries({
    CLIENT_HANDSHAKE_TRAFFIC_SECRET: handshakeKeys.client,
    SERVER_HANDSHAKE_TRAFFIC_SECRET: handshakeKeys.server,
    CLIENT_TRAFFIC_SECRET_0: keys.client,
    SERVER_TRAFFIC_SECRET_0: keys.server,
  }).map(([label, each]) => `${label} ${bytesToHex(clientRandom)} ${bytesToHex(each.secret)}\n`);
  return { protocol: choice.protocol, handshakeKeys, keys, keyLog: keyLog.join('') };
}
