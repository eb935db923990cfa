/** The frames of SPDY/3.1 that Kubernetes uses. Source: SPDY draft 3.1, section 2; github.com/moby/spdystream. */

import {
  field,
  group,
  join,
  type LabeledBytes,
  lengthPrefixed,
  type Side,
  text,
  uint,
} from '../capture/fields.ts';
import type { Write } from '../http/http-steps.ts';
import { ONE_WAY_MICROS } from '../http-round-trip.ts';

const controlTypes = { SYN_STREAM: 1, SYN_REPLY: 2, RST_STREAM: 3, PING: 6, GOAWAY: 7 } as const;
/** SPDY version 3, with the top bit set to mark a control frame. */
const VERSION = 0x8003;
const CANCEL = 5;
/** The zlib stream header, which includes the ID of SPDY's preset dictionary. */
const ZLIB_HEADER = Uint8Array.of(0x78, 0xf9, 0xe3, 0xc6, 0xa7, 0xc2);

/** Wraps a SPDY frame for sending, either directly or inside a WebSocket message. */
export type Carrier = (at: number, from: Side, name: string, frame: LabeledBytes) => Write;

export class SpdySession {
  readonly writes: Write[] = [];
  readonly #carrier: Carrier;
  #streams = 0;

  constructor(carrier: Carrier) {
    this.#carrier = carrier;
  }

  /** Opens a stream with the client's SYN_STREAM and the server's SYN_REPLY. Returns the stream's ID. */
  open(at: number, headers: Readonly<Record<string, string>>): number {
    const isFirst = this.#streams === 0;
    const stream = 2 * this.#streams++ + 1;
    const unused = field('parent and priority', new Uint8Array(6), 'none');
    this.#control(at, 'client', 'SYN_STREAM', streamId(stream), unused, headerBlock(headers, isFirst));
    this.#control(at, 'server', 'SYN_REPLY', streamId(stream), headerBlock({}, isFirst));
    return stream;
  }

  data(at: number, from: Side, stream: number, name: string, content: LabeledBytes): void {
    this.#send(at, from, name, join([streamId(stream), flags(false), lengthPrefixed(3, content)]));
  }

  finish(at: number, from: Side, stream: number): void {
    this.#send(at, from, 'end of stream', join([streamId(stream), flags(true), lengthPrefixed(3)]));
  }

  reset(at: number, from: Side, stream: number): void {
    this.#control(at, from, 'RST_STREAM', streamId(stream), uint('reason', 4, CANCEL, 'CANCEL'));
  }

  /** Sends a PING and its reply. `count` is the number of earlier pings. */
  ping(at: number, count: number): void {
    const id = uint('ping ID', 4, 2 * count + 1);
    this.#control(at, 'client', 'PING', id);
    this.#control(at + ONE_WAY_MICROS, 'server', 'PING', id);
  }

  goAway(at: number, from: Side): void {
    const last = from === 'server' ? 2 * this.#streams - 1 : 0;
    this.#control(at, from, 'GOAWAY', uint('last stream', 4, last), uint('reason', 4, 0, 'OK'));
  }

  #control(at: number, from: Side, type: keyof typeof controlTypes, ...parts: LabeledBytes[]): void {
    const start = [uint('SPDY version', 2, VERSION, '3'), uint('SPDY type', 2, controlTypes[type], type)];
    this.#send(at, from, `SPDY ${type}`, join([...start, flags(false), lengthPrefixed(3, ...parts)]));
  }

  #send(at: number, from: Side, name: string, frame: LabeledBytes): void {
    this.writes.push(this.#carrier(at, from, name, frame));
  }
}

const streamId = (stream: number): LabeledBytes => uint('SPDY stream', 4, stream);
const flags = (isLast: boolean): LabeledBytes =>
  uint('SPDY flags', 1, Number(isLast), isLast ? 'FIN' : 'none');

/**
 * Encodes headers as an uncompressed zlib block (RFC 1951, section 3.2.4). Each direction has one zlib
 * stream, so only its first block has the zlib header.
 */
function headerBlock(headers: Readonly<Record<string, string>>, isFirst: boolean): LabeledBytes {
  const pairs = Object.entries(headers).map(([name, value]) =>
    group(name, [lengthPrefixed(4, text('name', name)), lengthPrefixed(4, text('value', value))], value),
  );
  const content = join([uint('number of headers', 4, pairs.length), ...pairs]);
  const stored = (length: number) => Uint8Array.of(0, length, length >> 8, ~length, ~length >> 8);
  return group('SPDY headers', [
    ...(isFirst ? [field('zlib header', ZLIB_HEADER)] : []),
    field('zlib block', stored(content.bytes.length)),
    content,
    field('zlib flush', stored(0)),
  ]);
}
