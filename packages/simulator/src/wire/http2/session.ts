/** Both ends of an HTTP/2 connection, as client-go and the API server use it. Source: golang.org/x/net/http2. */
import type { RandomStream } from '../../sim/random.ts';
import { seconds } from '../../sim/time.ts';
import type { DialOptions } from '../capture/connection-log.ts';
import {
  bigEndian,
  bytesOf,
  chunks,
  concat,
  join,
  peerOf,
  randomBytes,
  type Side,
} from '../capture/fields.ts';
import {
  contentLengthHeader,
  type HttpStep,
  isFile,
  type RequestStep,
  type ResponseStep,
  type Write,
} from '../http/http-steps.ts';
import { ONE_WAY_MICROS } from '../http-round-trip.ts';
import { FrameDecoder } from './frame-decoder.ts';
import {
  DEFAULT_FRAME_SIZE,
  DEFAULT_WINDOW,
  encodeFrame,
  errorCode,
  PREFACE,
  type Settings,
  settingsFrame,
} from './frames.ts';
import type { Header } from './header-table.ts';
import { HpackEncoder } from './hpack-encoder.ts';

const serverSettings = {
  MAX_FRAME_SIZE: 262_144,
  MAX_CONCURRENT_STREAMS: 100,
  MAX_HEADER_LIST_SIZE: 1_048_896,
  HEADER_TABLE_SIZE: 4096,
  INITIAL_WINDOW_SIZE: 262_144,
  NO_RFC7540_PRIORITIES: 1,
} satisfies Settings;

/** The server's flow-control window for the whole connection, which is enough for all streams at once. */
const SERVER_WINDOW = serverSettings.MAX_CONCURRENT_STREAMS * serverSettings.INITIAL_WINDOW_SIZE;
const CLIENT_WINDOW_INCREMENT = 1 << 30;
/** A receiver waits until it has read this many bytes before it sends a WINDOW_UPDATE. */
const WINDOW_UPDATE_MIN = 4096;
/** The size of the server's response buffer. A longer body gets no Content-Length. */
const RESPONSE_BUFFER_BYTES = 4096;
const PING_AFTER_SECONDS = 30;
const CONNECTION = 0;
const EMPTY = new Uint8Array();

/** One direction of the connection. */
class Sender {
  readonly encoder = new HpackEncoder();
  readonly decoder = new FrameDecoder();
  /** The receiver's settings, once they've arrived. */
  limits: Settings = {};
  /**
   * The bytes sent that no WINDOW_UPDATE has acknowledged yet, by stream. Stream 0 is the whole connection.
   */
  readonly #inFlight = new Map<number, number>();
  connectionWindow = DEFAULT_WINDOW;

  get frameSize(): number {
    return this.limits.MAX_FRAME_SIZE ?? DEFAULT_FRAME_SIZE;
  }

  inFlight(stream: number): number {
    return this.#inFlight.get(stream) ?? 0;
  }

  count(stream: number, bytes: number): void {
    this.#inFlight.set(stream, this.inFlight(stream) + bytes);
  }

  /** How large the next DATA frame can be. */
  room(stream: number): number {
    const streamWindow = this.limits.INITIAL_WINDOW_SIZE ?? DEFAULT_WINDOW;
    return Math.min(
      this.frameSize,
      streamWindow - this.inFlight(stream),
      this.connectionWindow - this.inFlight(CONNECTION),
    );
  }
}

export class Http2Session {
  readonly writes: Write[] = [];
  readonly #senders = { client: new Sender(), server: new Sender() };
  readonly #random: RandomStream;
  readonly #pingAfter: number;
  #now: number;
  /** When the server last sent a frame. */
  #lastServerFrameAt: number | undefined;
  #lastStream = 0;

  constructor(at: number, maxFrameSize: number, random: RandomStream, env: DialOptions['env'] = {}) {
    const { HTTP2_READ_IDLE_TIMEOUT_SECONDS: idle = '' } = env;
    this.#pingAfter = seconds(/^\d{1,9}$/.test(idle) ? Number(idle) : PING_AFTER_SECONDS) || Infinity;
    this.#now = at;
    this.#random = random;
    const { server } = this.#senders;
    server.limits = {
      ENABLE_PUSH: 0,
      INITIAL_WINDOW_SIZE: 4 << 20,
      MAX_FRAME_SIZE: maxFrameSize,
      MAX_HEADER_LIST_SIZE: 10 << 20,
    };
    server.connectionWindow += CLIENT_WINDOW_INCREMENT;
    const update = windowUpdate(CONNECTION, CLIENT_WINDOW_INCREMENT);
    this.#write('client', bytesOf(PREFACE), settingsFrame(server.limits), update);
  }

  writeStep(step: HttpStep): void {
    // The first request doesn't wait for the server's settings.
    if (step.at > this.#now || step.kind !== 'request') this.waitUntil(step.at);
    const stream = 2 * step.exchange + 1;
    switch (step.kind) {
      case 'request':
        return this.#request(stream, step);
      case 'response':
        return this.#response(stream, step);
      case 'chunk':
        return this.#data('server', stream, step.body, false);
      case 'end':
        return this.#data('server', stream, EMPTY, true);
      case 'cancel':
        return this.#write('client', encodeFrame('RST_STREAM', stream, errorCode('CANCEL')));
      case 'shutdown':
        return this.#write('server', goAway(this.#lastStream));
    }
  }

  /**
   * Advances the time to `at`, and adds the client's keepalive PINGs whenever the server is idle for too
   * long.
   */
  waitUntil(at: number): void {
    this.#exchangeSettings();
    while (this.#lastServerFrameAt !== undefined && this.#lastServerFrameAt + this.#pingAfter <= at) {
      const payload = randomBytes(this.#random, 8);
      this.#now = this.#lastServerFrameAt + this.#pingAfter;
      this.#write('client', encodeFrame('PING', CONNECTION, payload));
      this.#now += ONE_WAY_MICROS;
      this.#write('server', encodeFrame('PING', CONNECTION, payload, 'ACK'));
    }
    this.#now = Math.max(this.#now, at);
  }

  #exchangeSettings(): void {
    if (this.#lastServerFrameAt !== undefined) return;
    const { client } = this.#senders;
    this.#now += ONE_WAY_MICROS;
    this.#write('server', settingsFrame(serverSettings));
    this.#write('server', settingsFrame({}, 'ACK'), windowUpdate(CONNECTION, SERVER_WINDOW - DEFAULT_WINDOW));
    client.limits = serverSettings;
    client.connectionWindow = SERVER_WINDOW;
    client.encoder.resize(serverSettings.HEADER_TABLE_SIZE);
    this.#now += ONE_WAY_MICROS;
    this.#write('client', settingsFrame({}, 'ACK'));
  }

  #request(stream: number, request: RequestStep): void {
    const { authority, method, target, body, isStreamed } = request;
    const headers: Header[] = [
      [':authority', authority],
      [':method', method],
      [':path', target],
      [':scheme', 'https'],
      ...request.headers.filter(([name]) => name !== 'accept-encoding'),
      ...contentLengthHeader(request),
      ...request.headers.filter(([name]) => name === 'accept-encoding'),
    ];
    this.#lastStream = stream;
    this.#headers('client', stream, headers, body.length === 0);
    if (body.length > 0) this.#data('client', stream, body, !isStreamed);
    if (isStreamed) this.#data('client', stream, EMPTY, true);
  }

  #response(stream: number, response: ResponseStep): void {
    const { status, headers, date, body } = response;
    const fits = body !== undefined && (isFile(response) || body.length <= RESPONSE_BUFFER_BYTES);
    const length: Header[] =
      fits && ![204, 304].includes(status) ? [['content-length', String(body.length)]] : [];
    const all: Header[] = [[':status', String(status)], ...headers, ...length, ['date', date]];
    this.#headers('server', stream, all, body?.length === 0);
    if (!body?.length) return;
    this.#data('server', stream, body, fits);
    if (!fits) this.#data('server', stream, EMPTY, true);
  }

  #headers(from: Side, stream: number, headers: readonly Header[], endsStream: boolean): void {
    const { encoder, frameSize } = this.#senders[from];
    const frames = chunks(encoder.encode(headers), frameSize).map((fragment, index, all) => {
      const last = index === all.length - 1 && 'END_HEADERS';
      return index === 0
        ? encodeFrame('HEADERS', stream, fragment, last, endsStream && 'END_STREAM')
        : encodeFrame('CONTINUATION', stream, fragment, last);
    });
    this.#write(from, ...frames);
  }

  #data(from: Side, stream: number, body: Uint8Array, endsStream: boolean): void {
    const sender = this.#senders[from];
    let rest = body;
    do {
      if (sender.room(stream) === 0) this.#sendWindowUpdates(from, [CONNECTION, stream]);
      const piece = rest.subarray(0, sender.room(stream));
      rest = rest.subarray(piece.length);
      for (const window of [CONNECTION, stream]) sender.count(window, piece.length);
      this.#write(from, encodeFrame('DATA', stream, piece, endsStream && rest.length === 0 && 'END_STREAM'));
    } while (rest.length > 0);
    this.#sendWindowUpdates(from, endsStream ? [CONNECTION] : [CONNECTION, stream]);
  }

  /** Sends the receiver's WINDOW_UPDATE frames for the streams that have enough unacknowledged data. */
  #sendWindowUpdates(from: Side, streams: readonly number[]): void {
    const sender = this.#senders[from];
    const due = streams.filter((stream) => sender.inFlight(stream) >= WINDOW_UPDATE_MIN);
    if (due.length === 0) return;
    this.#exchangeSettings();
    this.#write(peerOf(from), ...due.map((stream) => windowUpdate(stream, sender.inFlight(stream))));
    for (const stream of due) sender.count(stream, -sender.inFlight(stream));
  }

  #write(from: Side, ...frames: Uint8Array[]): void {
    if (from === 'server') this.#lastServerFrameAt = this.#now;
    const content = join(this.#senders[from].decoder.decode(concat(frames)));
    this.writes.push({ at: this.#now, from, content });
  }
}

const goAway = (lastStream: number): Uint8Array =>
  encodeFrame('GOAWAY', CONNECTION, concat([bigEndian(4, lastStream), errorCode('NO_ERROR')]));

const windowUpdate = (stream: number, increment: number): Uint8Array =>
  encodeFrame('WINDOW_UPDATE', stream, bigEndian(4, increment));
