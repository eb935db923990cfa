/** TLS records (RFC 8446, section 5): how one is encrypted and decrypted. */
import { gcm } from '@noble/ciphers/aes.js';
import type { Displayable, View } from '../../display/display.ts';
import type { Micros } from '../../sim/time.ts';
import {
  bigEndian,
  byteCount,
  byteRows,
  concat,
  type Field,
  field,
  group,
  join,
  type LabeledBytes,
  type Side,
  uint,
} from '../capture/fields.ts';
import type { Write } from '../http/http-steps.ts';
import type { TrafficKeys } from './key-schedule.ts';
import { contentTypes, versions } from './parameters.ts';

export type ContentType = keyof typeof contentTypes;

const HEADER_BYTES = 5;
const TAG_BYTES = 16;

/** One piece of a TLS connection: a handshake message, or some of the bytes of a request or a response. */
export class TlsRecord implements Displayable {
  readonly from: Side;
  readonly at: Micros;
  /** The names of the messages or frames in the record, such as `ClientHello`, `HEADERS` or `DATA`. */
  readonly name: string;
  readonly type: ContentType;
  /** How many records the sender has encrypted with the same keys before. Undefined if this one isn't encrypted. */
  readonly sequence: number | undefined;
  /** The record as it crosses the network. */
  readonly bytes: Uint8Array;
  readonly fields: readonly Field[];
  /** The record's plaintext. */
  readonly content: { readonly bytes: Uint8Array; readonly fields: readonly Field[] };
  /** The content before WebSocket masking. Only set if kubectl sent the record on a WebSocket. */
  readonly unmasked: TlsRecord['content'] | undefined;

  constructor({ at, from, content, unmasked }: Write, type: ContentType, keys?: TrafficKeys, sequence = 0) {
    this.from = from;
    this.at = at as Micros;
    const names = content.fields.filter(({ depth }) => depth === 0).map(({ name }) => name);
    this.name = [...new Set(names)].join(', ');
    this.type = type;
    this.sequence = keys && sequence;
    this.content = content;
    this.unmasked = unmasked;
    const version = this.name === 'ClientHello' ? 'TLS 1.0' : 'TLS 1.2';
    const { bytes, fields } = keys
      ? encryptRecord(type, content.bytes, keys, sequence)
      : join([header(type, content.bytes.length, version), content]);
    this.bytes = bytes;
    this.fields = fields;
  }

  /** Decrypts `bytes`. Returns undefined if the keys are wrong, or if any of the bytes has been changed. */
  decrypt(keys: Pick<TrafficKeys, 'key' | 'iv'>): Uint8Array | undefined {
    if (this.sequence === undefined)
      throw new Error(`${this.name} isn't encrypted. You can read its bytes as they are.`);
    if (keys?.key?.length !== 16 || keys.iv?.length !== 12)
      throw new TypeError(
        'decrypt needs a key of 16 bytes and an iv of 12, such as those in wire.keys.client.',
      );
    const cipher = cipherFor(keys, this.sequence, this.bytes.slice(0, HEADER_BYTES));
    try {
      // The last byte is the type of the content.
      return cipher.decrypt(this.bytes.slice(HEADER_BYTES)).subarray(0, -1);
    } catch {
      return undefined;
    }
  }

  view(): View {
    return {
      kind: 'bytes',
      title: `${this.name}: ${byteCount(this.bytes.length)} from the ${this.from}`,
      rows: byteRows(this),
      caption: 'This is what someone on the network sees.',
    };
  }
}

function cipherFor({ key, iv }: Pick<TrafficKeys, 'key' | 'iv'>, sequence: number, header: Uint8Array) {
  const nonce = bigEndian(iv.length, sequence).map((byte, at) => byte ^ (iv[at] ?? 0));
  return gcm(key, nonce, header);
}

function encryptRecord(
  type: ContentType,
  content: Uint8Array,
  keys: TrafficKeys,
  sequence: number,
): LabeledBytes {
  const inner = concat([content, Uint8Array.of(contentTypes[type])]);
  const outer = header('application_data', inner.length + TAG_BYTES, 'TLS 1.2');
  const sealed = cipherFor(keys, sequence, outer.bytes).encrypt(inner);
  return join([
    outer,
    field('encrypted data', sealed.subarray(0, -TAG_BYTES)),
    field('authentication tag', sealed.subarray(-TAG_BYTES)),
  ]);
}

const header = (type: ContentType, length: number, version: keyof typeof versions): LabeledBytes =>
  group('record header', [
    uint('record type', 1, contentTypes[type], type),
    uint('legacy version', 2, versions[version], version),
    uint('length', 2, length),
  ]);
