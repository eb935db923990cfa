/**
 * Converts one of the engine's connections to the format of recordings/wire. It decrypts and parses the TLS
 * bytes independently, with Node's crypto, instead of trusting the engine's labels.
 */
import { createDecipheriv, X509Certificate } from 'node:crypto';
import type { Frame, TrafficKeys, Wire } from '#engine';
import type { Side } from '../../../../src/wire/capture/fields.ts';
import {
  type Extension,
  extensionOf,
  type HandshakeMessage,
  messageOf,
  type RecordedConnection,
  type RecordedFrame,
  type RecordedRecord,
} from './recording.ts';

const recordTypes = ['change_cipher_spec', 'alert', 'handshake', 'application_data'];
const typeName = (type = 0) => recordTypes[type - 20] ?? String(type);
const alerts: Record<number, string> = { 0: 'close_notify', 42: 'bad_certificate' };

type Keys = Readonly<Record<Side, Pick<TrafficKeys, 'key' | 'iv'>>>;

const sides = ['client', 'server'] as const;

export function record(wire: Wire): RecordedConnection {
  const { tlsRecords, data } = readRecords(wire.records, wire.handshakeKeys, wire.keys);
  const isHttp2 =
    String(extensionOf(messageOf({ tlsRecords }, 'server', 'EncryptedExtensions'), 16)) === 'h2';
  const fin = wire.packets.find(({ flags }) => flags.includes('FIN'));
  return {
    tlsRecords,
    closed: fin ? [{ by: fin.from, how: 'EOF' }] : [],
    ...(isHttp2
      ? { http2: sides.flatMap((dir) => wire.frames(data[dir]).map((frame) => recordedFrame(dir, frame))) }
      : { http1: sides.map((dir) => ({ dir, text: data[dir].toString(), hex: data[dir].toString('hex') })) }),
  };
}

/** Decrypts the records of a connection. `data` is what each side sent after the handshake. */
export function readRecords(
  records: readonly { readonly from: Side; readonly bytes: Uint8Array }[],
  handshakeKeys: Keys,
  keys: Keys,
): { tlsRecords: RecordedRecord[]; data: Record<Side, Buffer> } {
  const stateOf = (side: Side) => ({ keys: handshakeKeys[side], sequence: 0, data: [] as Buffer[] });
  const states = { client: stateOf('client'), server: stateOf('server') };
  const tlsRecords = records.map(({ from: dir, bytes }): RecordedRecord => {
    const state = states[dir];
    const outside = { dir, recordType: typeName(bytes[0]), length: Buffer.from(bytes).readUInt16BE(3) };
    const inner =
      outside.recordType === 'application_data' ? decrypt(bytes, state.keys, state.sequence++) : undefined;
    const content = inner?.subarray(0, -1) ?? Buffer.from(bytes.subarray(5));
    const type = typeName(inner?.at(-1) ?? bytes[0]);
    if (type === 'application_data') state.data.push(content);
    if (type === 'alert') return { ...outside, alert: alerts[content.readUInt8(1)] ?? 'unknown' };
    if (type !== 'handshake') return outside;
    const message = readMessage(new Reader(content));
    if (message.message === 'Finished') Object.assign(state, { keys: keys[dir], sequence: 0 });
    return { ...outside, handshake: [message] };
  });
  return {
    tlsRecords,
    data: { client: Buffer.concat(states.client.data), server: Buffer.concat(states.server.data) },
  };
}

/**
 * Decrypts a TLS record, and returns its content followed by its type byte. Throws if the GCM tag is wrong.
 */
export function decrypt(
  bytes: Uint8Array,
  { key, iv }: Pick<TrafficKeys, 'key' | 'iv'>,
  sequence: number,
): Buffer {
  const nonce = Buffer.from(iv);
  nonce.writeInt32BE(nonce.readInt32BE(8) ^ sequence, 8);
  const cipher = createDecipheriv('aes-128-gcm', key, nonce)
    .setAAD(bytes.subarray(0, 5))
    .setAuthTag(bytes.subarray(-16));
  return Buffer.concat([cipher.update(bytes.subarray(5, -16)), cipher.final()]);
}

export function recordedFrame(dir: Side, { type, flags, stream, payload, headers }: Frame): RecordedFrame {
  if (type === 'preface') return { dir, frame: '(connection preface)' };
  const reader = new Reader(Buffer.from(payload));
  return {
    ...{ dir, frame: type, stream, flagNames: flags, length: payload.length },
    ...(headers && { headers }),
    ...(type === 'DATA' && { body: reader.rest.toString(), hex: reader.rest.toString('hex') }),
    ...(type === 'SETTINGS' && {
      settings: reader.list((each) => ({ id: each.number(2), value: each.number(4) })),
    }),
    ...(type === 'GOAWAY' && { lastStream: reader.number(4) }),
    ...((type === 'GOAWAY' || type === 'RST_STREAM') && { errorCode: reader.number(4) }),
  };
}

class Reader {
  rest: Buffer;

  constructor(bytes: Buffer) {
    this.rest = bytes;
  }

  take(size: number): Buffer {
    if (size > this.rest.length)
      throw new RangeError(`${size} bytes are needed, but ${this.rest.length} are left.`);
    const taken = this.rest.subarray(0, size);
    this.rest = this.rest.subarray(size);
    return taken;
  }

  number(size: number): number {
    return this.take(size).readUIntBE(0, size);
  }

  /** Reads a length prefix of `size` bytes, and returns a reader for the data that it covers. */
  sized(size: number): Reader {
    return new Reader(this.take(this.number(size)));
  }

  list<T>(read: (reader: Reader) => T): T[] {
    const items: T[] = [];
    while (this.rest.length > 0) items.push(read(this));
    return items;
  }
}

const readHexCode = (reader: Reader) => `0x${reader.take(2).toString('hex')}`;

const messageParsers: Record<number, (body: Reader) => Omit<HandshakeMessage, 'length'>> = {
  1: (body) => ({
    message: 'ClientHello',
    legacyVersion: readHexCode(new Reader(body.take(34))),
    sessionIdLength: body.sized(1).rest.length,
    cipherSuites: body.sized(2).list(readHexCode),
    compressionMethods: body.sized(1).rest.toString('hex'),
    extensions: readExtensions(body, 'client'),
  }),
  2: (body) => ({
    message: 'ServerHello',
    legacyVersion: readHexCode(body),
    random: `(${body.take(32).length} bytes)`,
    sessionIdEchoLength: body.sized(1).rest.length,
    cipherSuite: readHexCode(new Reader(body.take(3))),
    extensions: readExtensions(body, 'server'),
  }),
  8: (body) => ({ message: 'EncryptedExtensions', extensions: readExtensions(body, 'server') }),
  11: (body) => {
    body.sized(1);
    const certificates = body.sized(3).list((entry) => {
      const { raw, publicKey, subject, issuer } = new X509Certificate(entry.sized(3).rest);
      entry.sized(2);
      return {
        subject: subject.split('\n').reverse().join(),
        issuer,
        derLength: raw.length,
        publicKey: String(publicKey.asymmetricKeyType).toUpperCase(),
      };
    });
    return { message: 'Certificate', certificates };
  },
  13: (body) => ({
    message: 'CertificateRequest',
    contextLength: body.sized(1).rest.length,
    extensions: readExtensions(body, 'server'),
  }),
  15: (body) => ({
    message: 'CertificateVerify',
    algorithm: readHexCode(body),
    signatureLength: body.sized(2).rest.length,
  }),
  20: () => ({ message: 'Finished' }),
};

function readMessage(reader: Reader): HandshakeMessage {
  const type = reader.number(1);
  const body = reader.sized(3);
  return { length: body.rest.length, ...(messageParsers[type]?.(body) ?? { message: String(type) }) };
}

const readExtensions = (body: Reader, from: Side): Extension[] =>
  body.sized(2).list((reader) => {
    const type = reader.number(2);
    const content = reader.sized(2);
    const { length } = content.rest;
    return { type, length, value: length === 0 ? '' : extensionValue(type, content, from) };
  });

/** The number of DER header bytes before the text in an X.509 name with one short attribute. */
const NAME_HEADER_BYTES = 13;

function extensionValue(type: number, content: Reader, from: Side): unknown {
  const share = (reader: Reader) => ({ group: readHexCode(reader), bytes: reader.sized(2).rest.length });
  switch (type) {
    case 0:
      return content.rest.subarray(5).toString();
    case 10:
    case 13:
    case 50:
      return content.sized(2).list(readHexCode);
    case 16:
      return content.sized(2).list((reader) => reader.sized(1).rest.toString());
    case 43:
      return (from === 'client' ? content.sized(1) : content).list(readHexCode);
    case 47:
      return content.sized(2).list((reader) => `CN=${reader.sized(2).rest.subarray(NAME_HEADER_BYTES)}`);
    case 51:
      return from === 'client' ? content.sized(2).list(share) : share(content);
    default:
      return content.rest.toString('hex');
  }
}
