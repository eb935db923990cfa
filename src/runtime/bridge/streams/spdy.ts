/**
 * The server's side of SPDY/3.1, as far as Kubernetes uses it: the client opens streams, and there's no flow control.
 * port-forward speaks it even inside a WebSocket, and the SPDY libraries for Node aren't maintained.
 * Source: SPDY draft 3.1, section 2.
 */
import { Duplex } from 'node:stream';
import { emptyHeaders, HeaderReader } from '@one-pod/simulator/internal/node/spdy-headers.ts';

/** The first four bytes of a control frame: a set bit, the version and the type. A data frame has its stream's id there. */
const [SYN_STREAM, SYN_REPLY, RST_STREAM, PING, GOAWAY] = [
  0x8003_0001, 0x8003_0002, 0x8003_0003, 0x8003_0006, 0x8003_0007,
];
const FIN = 1;
const HEAD_BYTES = 8;
const FRAME_BYTES_MAX = 1 << 20;
const UNREAD_BYTES_MAX = 8 << 20;
const STREAMS_MAX = 1_000;

interface Frame {
  readonly head: number;
  readonly flags: number;
  readonly payload: Buffer;
}

type Accept = (stream: Duplex, headers: ReadonlyMap<string, string>) => void;

/** Calls `accept` for each stream that the client opens. A client that breaks the protocol is disconnected. */
export function acceptSpdy(socket: Duplex, accept: Accept): void {
  new Connection(socket, accept).run().catch(() => socket.destroy());
}

class Connection {
  readonly #socket: Duplex;
  readonly #accept: Accept;
  readonly #streams = new Map<number, Duplex>();
  readonly #headers = new HeaderReader();
  #replies = 0;

  constructor(socket: Duplex, accept: Accept) {
    this.#socket = socket;
    this.#accept = accept;
  }

  async run(): Promise<void> {
    try {
      for await (const frame of framesOf(this.#socket)) {
        const { head, payload } = frame;
        if (head === SYN_STREAM) await this.#open(frame);
        else if (head === RST_STREAM) this.#streams.get(payload.readUInt32BE())?.destroy();
        else if (head === PING) this.#send(PING, payload);
        else if (head === GOAWAY) this.#socket.end();
        else this.#receive(frame);
      }
    } finally {
      this.#headers.close();
      for (const stream of this.#streams.values()) stream.destroy();
    }
  }

  async #open({ flags, payload }: Frame): Promise<void> {
    const id = payload.readUInt32BE();
    if (this.#streams.size === STREAMS_MAX || this.#streams.has(id))
      throw new RangeError(`Can't open stream ${id}.`);
    const headers = await this.#headers.read(payload.subarray(10));
    const stream = this.#stream(id);
    this.#streams.set(id, stream);
    this.#send(SYN_REPLY, Buffer.concat([payload.subarray(0, 4), emptyHeaders(this.#replies++ === 0)]));
    if (flags & FIN) stream.push(null);
    this.#accept(stream, headers);
  }

  #receive({ head, flags, payload }: Frame): void {
    const stream = this.#streams.get(head);
    if (!stream) return;
    stream.push(payload);
    if (stream.readableLength > UNREAD_BYTES_MAX) stream.destroy();
    else if (flags & FIN) stream.push(null);
  }

  #stream(id: number): Duplex {
    const finish = (): void => this.#send(id, Buffer.alloc(0), FIN);
    const stream: Duplex = new Duplex({
      read() {},
      write: (bytes: Buffer, _encoding, done) => {
        for (let at = 0; at < bytes.length; at += FRAME_BYTES_MAX)
          this.#send(id, bytes.subarray(at, at + FRAME_BYTES_MAX));
        done();
      },
      // An error only ends this stream.
      destroy: (_error, done) => {
        this.#streams.delete(id);
        if (!stream.writableFinished) finish();
        done(null);
      },
    });
    return stream.once('finish', finish);
  }

  #send(head: number, payload: Buffer, flags = 0): void {
    const frame = Buffer.concat([Buffer.alloc(HEAD_BYTES), payload]);
    frame.writeUInt32BE(head);
    frame.writeUInt8(flags, 4);
    frame.writeUIntBE(payload.length, 5, 3);
    if (this.#socket.writable) this.#socket.write(frame);
  }
}

async function* framesOf(socket: AsyncIterable<Buffer>): AsyncGenerator<Frame> {
  let unread = Buffer.alloc(0);
  for await (const part of socket) {
    unread = Buffer.concat([unread, part]);
    while (unread.length >= HEAD_BYTES) {
      const end = HEAD_BYTES + unread.readUIntBE(5, 3);
      if (unread.length < end) break;
      yield {
        head: unread.readUInt32BE(),
        flags: unread.readUInt8(4),
        payload: unread.subarray(HEAD_BYTES, end),
      };
      unread = unread.subarray(end);
    }
  }
}
