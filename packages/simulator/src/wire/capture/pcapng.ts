/** A connection as a pcapng file. It includes the TLS secrets, so Wireshark shows everything decrypted. */
import { EPOCH_SECONDS } from '../../sim/time.ts';
import type { Packet } from '../tcp.ts';
import { bigEndian, bytesOf, concat } from './fields.ts';

const [SECTION, INTERFACE, PACKET, SECRETS] = [0x0a0d_0d0a, 1, 6, 10];
const BYTE_ORDER_MARK = 0x1a2b_3c4d;
const VERSION_1_0 = 0x0001_0000;
const LINK_TYPE_RAW_IP = 101;

export function encodePcapng(packets: readonly Packet[], keyLog: string): Uint8Array {
  const unknownLength = new Uint8Array(8).fill(0xff);
  return concat([
    block(SECTION, word(BYTE_ORDER_MARK), word(VERSION_1_0), unknownLength),
    block(INTERFACE, word(LINK_TYPE_RAW_IP << 16), word(0)),
    block(SECRETS, bytesOf('TLSK'), word(keyLog.length), bytesOf(keyLog)),
    ...packets.map(({ at, bytes }) => {
      const time = bigEndian(8, EPOCH_SECONDS * 1_000_000 + at);
      return block(PACKET, word(0), time, word(bytes.length), word(bytes.length), bytes);
    }),
  ]);
}

function block(type: number, ...parts: Uint8Array[]): Uint8Array {
  const body = concat(parts);
  const padding = new Uint8Array(-body.length & 3);
  const length = word(12 + body.length + padding.length);
  return concat([word(type), length, body, padding, length]);
}

const word = (number: number): Uint8Array => bigEndian(4, number);
