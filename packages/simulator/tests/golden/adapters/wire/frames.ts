/** Reads a recorded connection as HTTP/2 frames. HTTP/1.1 is converted, so callers only handle one format. */
import { isUtf8 } from 'node:buffer';
import type { Side } from '../../../../src/wire/capture/fields.ts';
import type { Header } from '../../../../src/wire/http2/header-table.ts';
import type { RecordedConnection, RecordedFrame } from './recording.ts';

/** Reads, in order, the bytes that the client or the server sent on an HTTP/1.1 connection. */
export class SentBytes {
  readonly dir: Side;
  /** Whether the recording has lost the bytes that weren't UTF-8. Each of them is 0xff here. */
  readonly isLossy: boolean;
  readonly #bytes: Buffer;
  readonly #pieces: readonly { readonly end: number; readonly us: number }[];
  #offset = 0;

  constructor({ http1 = [] }: RecordedConnection, dir: Side) {
    const pieces = http1.filter((piece) => piece.dir === dir);
    const parts = pieces.map(({ hex, text }) =>
      hex === undefined
        ? Buffer.from(Buffer.from(text).toString('latin1').replaceAll('\xef\xbf\xbd', '\xff'), 'latin1')
        : Buffer.from(hex, 'hex'),
    );
    let end = 0;
    this.dir = dir;
    this.isLossy = pieces.some(({ hex, text }) => hex === undefined && text.includes('\ufffd'));
    this.#bytes = Buffer.concat(parts);
    this.#pieces = parts.map(({ length }, index) => ({ end: (end += length), us: pieces[index]?.us ?? 0 }));
  }

  get rest(): Buffer {
    return this.#bytes.subarray(this.#offset);
  }

  /** When the next byte was sent, in microseconds. */
  get us(): number {
    return this.#pieces.find(({ end }) => end > this.#offset)?.us ?? 0;
  }

  take(length: number): Buffer {
    const taken = this.rest.subarray(0, length);
    this.#offset += taken.length;
    return taken;
  }

  /** Consumes everything through the next separator, and returns the text before it. */
  takeUntil(separator: string): string {
    const end = this.rest.indexOf(separator);
    return String(this.take(end < 0 ? Infinity : end + separator.length)).replace(separator, '');
  }
}

export function framesOf(connection: RecordedConnection): readonly RecordedFrame[] {
  // Drop a binary body that was garbled as text, unless the recording also has its raw bytes.
  const readable = ({ body, ...frame }: RecordedFrame): RecordedFrame =>
    body === undefined || (body.includes('\ufffd') && !frame.hex) ? frame : { ...frame, body };
  return (
    connection.http2?.map(readable) ??
    (['client', 'server'] as const).flatMap((dir) => [...http1Frames(new SentBytes(connection, dir))])
  );
}

/** Converts HTTP/1.1 messages to frames, until the connection upgrades to another protocol. */
export function* http1Frames(sent: SentBytes): Generator<RecordedFrame> {
  const { dir } = sent;
  for (let stream = 1; sent.rest.length > 0; stream += 2) {
    const { us } = sent;
    const headers = readHead(sent);
    const value = (wanted: string) => headers.find(([name]) => name === wanted)?.[1];
    const data = (at: number, bytes: Buffer, isLast: boolean): RecordedFrame => ({
      ...{
        dir,
        stream,
        us: at,
        frame: 'DATA',
        flagNames: isLast ? ['END_STREAM'] : [],
        length: bytes.length,
      },
      ...(isUtf8(bytes) ? { body: String(bytes) } : !sent.isLossy && { hex: bytes.toString('hex') }),
    });
    yield { dir, stream, us, frame: 'HEADERS', headers };
    if (value('upgrade')) return;
    if (!value('transfer-encoding')) yield data(us, sent.take(Number(value('content-length') ?? 0)), true);
    else
      for (let length = 1; length > 0 && sent.rest.length > 0; sent.take(2)) {
        const at = sent.us;
        length = Number.parseInt(sent.takeUntil('\r\n'), 16);
        yield data(at, sent.take(length), length === 0);
      }
  }
}

function readHead(sent: SentBytes): Header[] {
  const [firstLine = '', ...lines] = sent.takeUntil('\r\n\r\n').split('\r\n');
  const [first = '', second = '', ...reason] = firstLine.split(' ');
  const pseudo =
    sent.dir === 'client'
      ? { ':method': first, ':path': second }
      : { ':status': second, ':reason': reason.join(' ') };
  const headers = lines.map(
    (line): Header => [line.slice(0, line.indexOf(':')).toLowerCase(), line.slice(line.indexOf(':') + 2)],
  );
  return [...Object.entries(pseudo), ...headers];
}
