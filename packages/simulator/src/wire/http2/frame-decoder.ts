/** Reads HTTP/2 frames and labels their bytes. If a frame is broken, the error says at which byte, and why. */
import {
  byteCount,
  bytesOf,
  concat,
  type Field,
  field,
  group,
  type LabeledBytes,
  numberOf,
  textOf,
} from '../capture/fields.ts';
import { labeledBody } from '../http/json-body.ts';
import { DecodeError } from './decode-error.ts';
import {
  DEFAULT_FRAME_SIZE,
  errorCodes,
  type Flag,
  FRAME_HEADER_BYTES,
  flagBits,
  frameTypes,
  PREFACE,
  settingIds,
} from './frames.ts';
import type { Header } from './header-table.ts';
import { HpackDecoder } from './hpack-decoder.ts';

/** An HTTP/2 frame. The text that opens a connection counts as one, with the type `preface`. */
export interface Frame {
  /** The frame type, such as `HEADERS` or `DATA`. */
  readonly type: string;
  readonly flags: readonly string[];
  readonly stream: number;
  /** What follows the frame's header, without padding. */
  readonly payload: Uint8Array;
  /** The decoded headers. Only set on the frame that has the `END_HEADERS` flag. */
  readonly headers?: readonly (readonly [name: string, value: string])[];
  readonly bytes: Uint8Array;
  readonly fields: readonly Field[];
}

interface Rule {
  readonly flags?: readonly Flag[];
  readonly belongsTo?: 'stream' | 'connection';
  readonly length?: number;
}

const rules: Readonly<Record<string, Rule>> = {
  DATA: { belongsTo: 'stream', flags: ['END_STREAM', 'PADDED'] },
  HEADERS: { belongsTo: 'stream', flags: ['END_STREAM', 'END_HEADERS', 'PADDED', 'PRIORITY'] },
  PRIORITY: { belongsTo: 'stream', length: 5 },
  RST_STREAM: { belongsTo: 'stream', length: 4 },
  SETTINGS: { belongsTo: 'connection', flags: ['ACK'] },
  PUSH_PROMISE: { belongsTo: 'stream', flags: ['END_HEADERS', 'PADDED'] },
  PING: { belongsTo: 'connection', flags: ['ACK'], length: 8 },
  GOAWAY: { belongsTo: 'connection' },
  WINDOW_UPDATE: { length: 4 },
  CONTINUATION: { belongsTo: 'stream', flags: ['END_HEADERS'] },
};

const LOW_31_BITS = 0x7fff_ffff;
const SETTING_BYTES = 6;
const settingRanges: Readonly<Record<string, readonly [number, number]>> = {
  ENABLE_PUSH: [0, 1],
  INITIAL_WINDOW_SIZE: [0, LOW_31_BITS],
  MAX_FRAME_SIZE: [DEFAULT_FRAME_SIZE, 0xff_ffff],
};
const preface = bytesOf(PREFACE);

const protocolError = (offset: number, reason: string) => new DecodeError(offset, 'PROTOCOL_ERROR', reason);

/** Reads what one side of a connection sends, in order. */
export class FrameDecoder {
  readonly #hpack = new HpackDecoder();
  /** The parts of a header block that isn't complete yet. */
  #fragments: { readonly stream: number; readonly offset: number; readonly bytes: Uint8Array }[] = [];

  /** Decodes a sequence of complete frames. Throws a DecodeError if one is invalid or cut off. */
  decode(bytes: Uint8Array): Frame[] {
    const frames: Frame[] = [];
    if (preface.every((byte, at) => bytes[at] === byte)) {
      const labeled = field('preface', bytes.subarray(0, preface.length), 'PRI * HTTP/2.0');
      frames.push({ type: 'preface', flags: [], stream: 0, payload: labeled.bytes, ...labeled });
    }
    for (let offset = frames[0]?.bytes.length ?? 0; offset < bytes.length;) {
      const next = this.#frame(new FrameReader(bytes, offset));
      frames.push(next);
      offset += next.bytes.length;
    }
    if (this.#fragments.length > 0)
      throw protocolError(bytes.length - 1, 'The headers are cut off: no frame has END_HEADERS.');
    return frames;
  }

  #frame(reader: FrameReader): Frame {
    const { type, flags, stream, start } = reader;
    const unfinished = this.#fragments[0]?.stream;
    if (unfinished !== (type === 'CONTINUATION' ? stream : undefined))
      throw protocolError(
        start + 3,
        unfinished
          ? `The headers of stream ${unfinished} aren't complete, so their CONTINUATION has to come next.`
          : 'This CONTINUATION has no headers to continue.',
      );
    const padding = reader.takePadding();
    const payload = reader.rest;
    let headers: readonly Header[] | undefined;
    if (rules[type]?.flags?.includes('END_HEADERS')) headers = this.#headers(reader);
    else readPayload(reader);
    const labeled = group(type, [...reader.parts, padding], stream ? `stream ${stream}` : flags.join());
    return { type, flags, stream, payload, ...(headers && { headers }), ...labeled };
  }

  #headers(reader: FrameReader): readonly Header[] | undefined {
    if (reader.flags.includes('PRIORITY')) readPriority(reader);
    if (reader.type === 'PUSH_PROMISE') reader.number('promised stream', 4);
    const { stream, offset, rest: bytes } = reader;
    const isWhole = this.#fragments.push({ stream, offset, bytes }) === 1;
    const block = reader.flags.includes('END_HEADERS') ? this.#block() : undefined;
    reader.parts.push(block && isWhole ? block : field('part of the headers', bytes));
    return block?.headers;
  }

  #block(): ReturnType<HpackDecoder['decode']> {
    const fragments = this.#fragments.splice(0);
    try {
      return this.#hpack.decode(concat(fragments.map(({ bytes }) => bytes)));
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error;
      const offsets = fragments.flatMap(({ offset, bytes }) => Array.from(bytes, (_, at) => offset + at));
      throw new DecodeError(offsets[error.offset] as number, error.code, error.reason);
    }
  }
}

function readPayload(reader: FrameReader): void {
  const readError = () => reader.number('error code', 4, (code) => errorCodes[code] ?? String(code));
  switch (reader.type) {
    case 'DATA':
      reader.parts.push(labeledBody(reader.rest));
      break;
    case 'PRIORITY':
      readPriority(reader);
      break;
    case 'RST_STREAM':
      readError();
      break;
    case 'SETTINGS':
      if (reader.flags.includes('ACK') && reader.rest.length > 0) throw reader.wrongLength('0 in an ACK');
      if (reader.rest.length % SETTING_BYTES > 0) throw reader.wrongLength(`a multiple of ${SETTING_BYTES}`);
      while (reader.rest.length > 0) readSetting(reader);
      break;
    case 'GOAWAY':
      reader.number('last stream', 4);
      readError();
      reader.parts.push(field('debug data', reader.rest, textOf(reader.rest)));
      break;
    case 'WINDOW_UPDATE':
      if ((reader.number('increment', 4) & LOW_31_BITS) === 0)
        throw protocolError(reader.offset - 4, "A WINDOW_UPDATE can't add 0 bytes.");
      break;
    default:
      reader.parts.push(field('payload', reader.rest));
  }
}

function readPriority(reader: FrameReader): void {
  reader.number('stream dependency', 4, (stream) => String(stream & LOW_31_BITS));
  reader.number('weight', 1, (weight) => String(weight + 1));
}

function readSetting(reader: FrameReader): void {
  const bytes = reader.take(SETTING_BYTES);
  const [id, value] = [numberOf(bytes.subarray(0, 2)), numberOf(bytes.subarray(2))];
  const name = Object.entries(settingIds).find(([, known]) => known === id)?.[0] ?? `setting ${id}`;
  const [min, max] = settingRanges[name] ?? [value, value];
  if (value < min || value > max) {
    const code = name === 'INITIAL_WINDOW_SIZE' ? 'FLOW_CONTROL_ERROR' : 'PROTOCOL_ERROR';
    const reason = `${name} is ${value}, but it has to be between ${min} and ${max}.`;
    throw new DecodeError(reader.offset - 4, code, reason);
  }
  reader.parts.push(field(name, bytes, String(value)));
}

/** Parses and validates one frame's header, and then acts as a cursor over its payload. */
class FrameReader {
  readonly start: number;
  readonly type: string;
  readonly flags: readonly Flag[];
  readonly stream: number;
  readonly parts: LabeledBytes[] = [];
  offset: number;
  rest: Uint8Array;
  readonly #length: number;

  constructor(bytes: Uint8Array, start: number) {
    this.start = this.offset = start;
    this.rest = bytes.subarray(start);
    if (this.rest.length < FRAME_HEADER_BYTES)
      throw this.#sizeError(
        `A frame starts with ${FRAME_HEADER_BYTES} bytes, but this one ends after ${this.rest.length}.`,
      );
    const typeOf = (number: number) => frameTypes[number] ?? `type ${number}`;
    this.#length = this.number('frame length', 3);
    this.type = typeOf(this.number('frame type', 1, typeOf));
    const { flags = [], belongsTo, length = this.#length } = rules[this.type] ?? {};
    const flagsOf = (bits: number) => flags.filter((flag) => bits & flagBits[flag]);
    this.flags = flagsOf(this.number('frame flags', 1, (bits) => flagsOf(bits).join(', ') || 'none'));
    this.stream = this.number('stream', 4) & LOW_31_BITS;
    if (this.#length > this.rest.length)
      throw this.#sizeError(
        `The length of this ${this.type} frame is ${this.#length}, but its payload ends after ${byteCount(this.rest.length)}.`,
      );
    if (this.#length !== length) throw this.wrongLength(String(length));
    if (belongsTo === (this.stream === 0 ? 'stream' : 'connection'))
      throw protocolError(
        start + 5,
        `${this.type} frames ${this.stream === 0 ? "can't" : 'have to'} be on stream 0.`,
      );
    this.rest = this.rest.subarray(0, length);
  }

  take(size: number): Uint8Array {
    if (size > this.rest.length) throw this.wrongLength(`at least ${this.#length - this.rest.length + size}`);
    const bytes = this.rest.subarray(0, size);
    this.rest = this.rest.subarray(size);
    this.offset += size;
    return bytes;
  }

  number(name: string, size: number, describe: (number: number) => string = String): number {
    const bytes = this.take(size);
    this.parts.push(field(name, bytes, describe(numberOf(bytes))));
    return numberOf(bytes);
  }

  /** Takes the padding off the end. */
  takePadding(): LabeledBytes {
    const length = this.flags.includes('PADDED') ? this.number('padding length', 1) : 0;
    const end = this.rest.length - length;
    if (end < 0) throw protocolError(this.offset - 1, 'The padding is longer than the frame.');
    const padding = this.rest.subarray(end);
    this.rest = this.rest.subarray(0, end);
    return field('padding', padding);
  }

  wrongLength(expected: string): DecodeError {
    return this.#sizeError(
      `The length of this ${this.type} frame is ${this.#length}, but it has to be ${expected}.`,
    );
  }

  #sizeError(reason: string): DecodeError {
    return new DecodeError(this.start, 'FRAME_SIZE_ERROR', reason);
  }
}
