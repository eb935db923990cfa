/** WebSocket frames, and the headers that accept a WebSocket. Source: RFC 6455, sections 4.2.2 and 5. */
import { sha1 } from '@noble/hashes/legacy.js';
import { base64OfBytes } from '../../api/encoding/base64.ts';
import type { RandomStream } from '../../sim/random.ts';
import {
  bytesOf,
  field,
  group,
  join,
  type LabeledBytes,
  randomBytes,
  type Side,
  uint,
} from '../capture/fields.ts';
import type { Write } from '../http/http-steps.ts';
import type { Header } from '../http2/header-table.ts';

const ACCEPT_SUFFIX = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';
const opcodes = { binary: 2, close: 8, ping: 9, pong: 10 } as const;
const [FINAL, MASKED] = [0x80, 0x80];
/** The special payload length which means that the real length is in the next two bytes. */
const LONG = 126;
const NORMAL_CLOSURE = 1000;

export const acceptHeaders = (key: string, protocol: string): Header[] => [
  ['Upgrade', 'websocket'],
  ['Connection', 'Upgrade'],
  ['Sec-WebSocket-Accept', base64OfBytes([...sha1(bytesOf(key + ACCEPT_SUFFIX))])],
  ['Sec-WebSocket-Protocol', protocol],
];

export class WebSocketFrames {
  readonly #random: RandomStream;

  constructor(random: RandomStream) {
    this.#random = random;
  }

  /** Builds a binary frame. The payload must be smaller than 64 KiB. */
  message(at: number, from: Side, name: string, payload: LabeledBytes): Write {
    return this.#frame(at, from, name, 'binary', payload);
  }

  control(at: number, from: Side, opcode: 'close' | 'ping' | 'pong'): Write {
    const payload = opcode === 'close' ? [uint('close code', 2, NORMAL_CLOSURE, '1000, normal')] : [];
    return this.#frame(at, from, opcode, opcode, join(payload));
  }

  #frame(at: number, from: Side, name: string, opcode: keyof typeof opcodes, payload: LabeledBytes): Write {
    const { length } = payload.bytes;
    const key = randomBytes(this.#random, from === 'client' ? 4 : 0);
    const short = Math.min(length, LONG);
    const lengthLabel = `${short === LONG ? 'in the next two bytes' : length}${from === 'client' ? ', masked' : ''}`;
    const header = group('WebSocket header', [
      uint('opcode', 1, FINAL | opcodes[opcode], opcode),
      uint('payload length', 1, from === 'client' ? MASKED | short : short, lengthLabel),
      ...(short === LONG ? [uint('extended length', 2, length)] : []),
      field('masking key', key),
    ]);
    const plain = group(name, [header, payload]);
    if (from === 'server' || length === 0) return { at, from, content: plain };
    const masked = payload.bytes.map((byte, index) => byte ^ (key[index % 4] ?? 0));
    return { at, from, content: group(name, [header, field('masked payload', masked)]), unmasked: plain };
  }
}
