/** The format of golden/wire, as far as the adapter reads it. The folder's README explains the fields. */
import type { Side } from '../../../../src/engine/wire/fields.ts';
import type { Header } from '../../../../src/engine/wire/http2/header-table.ts';

export interface Extension {
  readonly type: number;
  readonly length: number;
  readonly value: unknown;
}

export interface HandshakeMessage {
  readonly message: string;
  readonly length: number;
  readonly extensions?: readonly Extension[];
  readonly cipherSuites?: readonly string[];
  readonly cipherSuite?: string;
  readonly group?: string;
  readonly certificates?: readonly RecordedCertificate[];
}

export interface RecordedCertificate {
  readonly derLength: number;
  readonly publicKey: string;
  readonly subject?: string;
  readonly issuer?: string;
}

export interface RecordedRecord {
  readonly dir: Side;
  readonly recordType: string;
  readonly length: number;
  readonly handshake?: readonly HandshakeMessage[];
  readonly alert?: string;
}

export interface RecordedFrame {
  readonly dir: Side;
  readonly frame: string;
  readonly us?: number;
  readonly stream?: number;
  readonly length?: number;
  readonly flagNames?: readonly string[];
  readonly settings?: readonly { readonly id: number; readonly value: number }[];
  readonly headers?: readonly Header[];
  readonly hpackHex?: string;
  readonly body?: string;
  readonly errorCode?: number;
  readonly lastStream?: number;
}

export interface RecordedConnection {
  readonly tlsRecords: readonly RecordedRecord[];
  readonly http2?: readonly RecordedFrame[];
  readonly http1?: readonly { readonly dir: Side; readonly text: string }[];
  readonly closed?: readonly { readonly by: Side; readonly how: string; readonly us?: number }[];
}

export interface WireRecording {
  readonly name: string;
  readonly program: string;
  readonly argv: readonly string[];
  readonly env: readonly string[] | null;
  readonly server: string;
  readonly discoveryCacheWarm: boolean;
  /** Otherwise, the records weren't decrypted. */
  readonly terminatedByRecorder: boolean;
  readonly connections: readonly RecordedConnection[];
}

export const messageOf = (
  { tlsRecords }: RecordedConnection,
  from: Side,
  name: string,
): HandshakeMessage | undefined =>
  tlsRecords
    .flatMap(({ dir, handshake = [] }) => (dir === from ? handshake : []))
    .find(({ message }) => message === name);

export const extensionOf = (message: HandshakeMessage | undefined, type: number): unknown =>
  message?.extensions?.find((extension) => extension.type === type)?.value;

/** The frames of a connection. Messages of HTTP/1.1 are turned into frames, so the rest only has to know one form. */
export function framesOf({ http2, http1 = [] }: RecordedConnection): readonly RecordedFrame[] {
  if (http2) return http2;
  return (['client', 'server'] as const).flatMap((dir) => {
    const text = http1.flatMap((piece) => (piece.dir === dir ? piece.text : [])).join('');
    const messages = text.split(/(?=HTTP\/1\.1 \d{3} |\b[A-Z]+ \/\S* HTTP\/1\.1\r)/).filter(Boolean);
    return messages.flatMap((message, index) => http1Frames(message, dir, 2 * index + 1));
  });
}

function http1Frames(message: string, dir: Side, stream: number): RecordedFrame[] {
  const [head = '', ...rest] = message.split('\r\n\r\n');
  const [firstLine = '', ...lines] = head.split('\r\n');
  const [first = '', second = '', ...reason] = firstLine.split(' ');
  const pseudo =
    dir === 'client'
      ? { ':method': first, ':path': second }
      : { ':status': second, ':reason': reason.join(' ') };
  const headers = lines.map(
    (line): Header => [line.slice(0, line.indexOf(':')).toLowerCase(), line.slice(line.indexOf(':') + 2)],
  );
  const raw = rest.join('\r\n\r\n');
  const isChunked = headers.some(([name]) => name === 'transfer-encoding');
  const body = isChunked
    ? raw
        .split('\r\n')
        .filter((_, index) => index % 2 === 1)
        .join('')
    : raw;
  const flagNames = !isChunked || raw.endsWith('0\r\n\r\n') ? ['END_STREAM'] : [];
  return [
    { dir, stream, frame: 'HEADERS', headers: [...Object.entries(pseudo), ...headers] },
    { dir, stream, frame: 'DATA', flagNames, body, length: Buffer.byteLength(body) },
  ];
}

export function groupFrames<Key>(
  frames: readonly RecordedFrame[],
  keyOf: (frame: RecordedFrame) => Key,
): Map<Key, RecordedFrame[]> {
  const keys = [...new Set(frames.map(keyOf))];
  return new Map(keys.map((key) => [key, frames.filter((frame) => keyOf(frame) === key)]));
}
