/** Turns what relay.go prints into connections, in the format of tests/golden/recordings/wire. */
import { isUtf8 } from 'node:buffer';
import { createHash, createHmac } from 'node:crypto';
import type { Side } from '../../../src/wire/capture/fields.ts';
import { FrameDecoder } from '../../../src/wire/http2/frame-decoder.ts';
import { PREFACE } from '../../../src/wire/http2/frames.ts';
import { readRecords, recordedFrame } from '../../golden/adapters/wire/recorder.ts';
import type { RecordedConnection, RecordedFrame } from '../../golden/adapters/wire/recording.ts';

export interface RelayEvent {
  readonly connection: number;
  readonly dir: Side;
  readonly kind: 'raw' | 'plain' | 'keys' | 'closed';
  readonly data: Buffer;
  readonly us: number;
}

const BODY_BYTES_MAX = 4096;

export const connectionsIn = (events: readonly RelayEvent[]): RecordedConnection[] =>
  [...new Set(events.map(({ connection }) => connection))].map((id) =>
    connectionOf((kind) => events.filter((event) => event.connection === id && event.kind === kind)),
  );

function connectionOf(ofKind: (kind: RelayEvent['kind']) => RelayEvent[]): RecordedConnection {
  const keyLog = ofKind('keys')
    .map(({ data }) => data)
    .join('');
  const keys = (label: string) => ({
    client: deriveKeys(keyLog, `CLIENT_${label}`),
    server: deriveKeys(keyLog, `SERVER_${label}`),
  });
  const records = [...splitMessages(ofKind('raw'), recordLength)];
  const { tlsRecords } = readRecords(records, keys('HANDSHAKE_TRAFFIC_SECRET'), keys('TRAFFIC_SECRET_0'));
  const plain = ofKind('plain');
  return {
    tlsRecords,
    closed: ofKind('closed').map(({ dir, data, us }) => ({ by: dir, how: String(data), us })),
    ...(plain.some(({ data }) => String(data).startsWith(PREFACE))
      ? { http2: framesIn(plain) }
      : {
          http1: plain.map(({ dir, data, us }) => ({
            ...{ dir, us, text: String(data) },
            ...(!isUtf8(data) && { hex: data.toString('hex') }),
          })),
        }),
  };
}

/** Derives a TLS 1.3 traffic key and IV from a secret in the key log (RFC 8446, section 7.3). */
function deriveKeys(keyLog: string, label: string): { key: Buffer; iv: Buffer } {
  const secret = Buffer.from(new RegExp(`${label} \\w+ (\\w+)`).exec(keyLog)?.[1] ?? '', 'hex');
  const expand = (name: string, length: number) =>
    createHmac('sha256', secret)
      .update(Buffer.of(0, length, name.length, ...Buffer.from(name), 0, 1))
      .digest()
      .subarray(0, length);
  return { key: expand('tls13 key', 16), iv: expand('tls13 iv', 12) };
}

const recordLength = (bytes: Buffer): number => (bytes.length < 5 ? Infinity : 5 + bytes.readUInt16BE(3));

function frameLength(bytes: Buffer): number {
  if (String(bytes.subarray(0, PREFACE.length)) === PREFACE) return PREFACE.length;
  return bytes.length < 9 ? Infinity : 9 + bytes.readUIntBE(0, 3);
}

/** Cuts what each side sent into records or frames, in the order in which they were complete. */
function* splitMessages(events: readonly RelayEvent[], lengthOf: (bytes: Buffer) => number) {
  const unread = { client: Buffer.alloc(0), server: Buffer.alloc(0) };
  for (const { dir: from, data, us } of events) {
    unread[from] = Buffer.concat([unread[from], data]);
    for (let end = lengthOf(unread[from]); end <= unread[from].length; end = lengthOf(unread[from])) {
      yield { from, us, bytes: unread[from].subarray(0, end) };
      unread[from] = unread[from].subarray(end);
    }
  }
}

function framesIn(plain: readonly RelayEvent[]): RecordedFrame[] {
  const decoders = { client: new FrameDecoder(), server: new FrameDecoder() };
  return [...splitMessages(plain, frameLength)].flatMap(({ from, bytes, us }) =>
    decoders[from].decode(bytes).map((frame) => {
      const { body, hex, ...rest } = recordedFrame(from, frame);
      const payload = Buffer.from(frame.payload);
      return {
        ...rest,
        us,
        ...(frame.headers && { hpackHex: payload.toString('hex') }),
        ...(frame.type === 'DATA' && { sha256: createHash('sha256').update(payload).digest('hex') }),
        ...(body !== undefined && payload.length <= BODY_BYTES_MAX && isUtf8(payload) && { body }),
      };
    }),
  );
}
