/** The public API for inspecting a connection's bytes, which capture.ts computes. */
import type { Displayable, View } from '../display/display.ts';
import type { Side } from './capture/fields.ts';
import { buildListing, type Captured, type Listing } from './capture/listing.ts';
import { encodePcapng } from './capture/pcapng.ts';
import { type Frame, FrameDecoder } from './http2/frame-decoder.ts';
import type { Packet } from './tcp.ts';
import type { TrafficKeys } from './tls/key-schedule.ts';
import type { TlsRecord } from './tls/record.ts';

/** The bytes of one connection to the API server, and the keys to decrypt them. You get it from `cluster.wire()`. */
export class Wire implements Displayable {
  /** The connection's number in the trace. */
  readonly connection: number;
  readonly packets: readonly Packet[];
  readonly records: readonly TlsRecord[];
  /** What each side encrypts with after the handshake. */
  readonly keys: Readonly<Record<Side, TrafficKeys>>;
  /** What each side encrypts its handshake messages with. */
  readonly handshakeKeys: Readonly<Record<Side, TrafficKeys>>;
  readonly #captured: Captured;

  constructor(captured: Captured) {
    this.#captured = captured;
    this.connection = captured.connection;
    this.packets = captured.packets;
    this.records = captured.records;
    this.keys = captured.keys;
    this.handshakeKeys = captured.handshakeKeys;
  }

  /** The first record with a certain message or frame in it: `wire.record('client', 'DATA')`. Throws if there's none. */
  record(from: Side, name: string): TlsRecord {
    const sent = this.records.filter((record) => record.from === from);
    if (sent.length === 0)
      throw new TypeError("Say who sent the record, 'client' or 'server': wire.record('client', 'DATA').");
    const match = sent.find((record) => record.name.split(', ').includes(name));
    if (match) return match;
    const names = new Set(sent.flatMap((record) => record.name.split(', ')));
    throw new Error(`The ${from} didn't send ${name}. It sent ${[...names].join(', ')}.`);
  }

  /**
   * Reads decrypted bytes as HTTP/2 frames. Headers can refer to earlier ones, so start with the first that a side
   * sent. If a frame is broken, it throws an Error that says at which byte.
   */
  frames(bytes: Uint8Array): Frame[] {
    if (!ArrayBuffer.isView(bytes))
      throw new TypeError('frames needs a Uint8Array, such as the result of decrypt.');
    return new FrameDecoder().decode(bytes);
  }

  /** Returns the connection as a pcapng file for Wireshark, including the TLS keys. */
  pcapng(): Uint8Array {
    return encodePcapng(this.packets, this.#captured.keyLog);
  }

  /** What the byte viewer shows, as plain data. */
  toJSON(): Listing {
    return buildListing(this.#captured);
  }

  view(): View {
    return {
      kind: 'table',
      columns: [
        { title: 'from' },
        { title: 'record' },
        { title: 'bytes', align: 'end' },
        { title: 'encrypted' },
      ],
      rows: this.records.map(({ from, name, bytes, sequence }) =>
        [from, name, String(bytes.length), sequence === undefined ? 'no' : 'yes'].map((text) => ({ text })),
      ),
      caption: `${this.records.length} TLS records in ${this.packets.length} packets.`,
    };
  }
}
