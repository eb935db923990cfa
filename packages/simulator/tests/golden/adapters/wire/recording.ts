/** The fields that we read from the files in recordings/wire. That folder's README explains them. */
import type { Side } from '../../../../src/wire/capture/fields.ts';
import type { Header } from '../../../../src/wire/http2/header-table.ts';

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
  /** The body's raw bytes. Only recordings made by this repository's recorders have them. */
  readonly hex?: string;
  readonly sha256?: string;
  readonly errorCode?: number;
  readonly lastStream?: number;
}

export interface RecordedText {
  readonly dir: Side;
  readonly us?: number;
  /** The data as text, in which each byte that isn't valid UTF-8 has become U+FFFD. */
  readonly text: string;
  /** The raw bytes. Only recordings made by this repository's recorders have them. */
  readonly hex?: string;
}

export interface RecordedConnection {
  readonly tlsRecords: readonly RecordedRecord[];
  readonly http2?: readonly RecordedFrame[];
  readonly http1?: readonly RecordedText[];
  readonly closed?: readonly { readonly by: Side; readonly how: string; readonly us?: number }[];
}

export interface WireRecording {
  readonly name: string;
  readonly program: string;
  readonly argv: readonly string[];
  readonly env: readonly string[] | null;
  readonly server: string;
  readonly discoveryCacheWarm: boolean;
  /** Whether the recorder terminated TLS. If not, the records weren't decrypted. */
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

export function groupFrames<Key>(
  frames: readonly RecordedFrame[],
  keyOf: (frame: RecordedFrame) => Key,
): Map<Key, RecordedFrame[]> {
  const keys = [...new Set(frames.map(keyOf))];
  return new Map(keys.map((key) => [key, frames.filter((frame) => keyOf(frame) === key)]));
}
