/** A connection as plain data for the byte viewer: its messages in order, each with the layers that it's wrapped in. */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { Packet } from '../tcp.ts';
import type { Handshake } from '../tls/handshake.ts';
import type { TlsRecord } from '../tls/record.ts';
import type { Field, LabeledBytes, Side } from './fields.ts';
import { encodePcapng } from './pcapng.ts';

export interface Captured extends Handshake, Pick<Listing, 'connection' | 'connections'> {
  readonly packets: readonly Packet[];
  readonly records: readonly TlsRecord[];
}

export interface Listing {
  readonly connection: number;
  /** All connections that the viewer can show. `title` is the command or request that opened each one. */
  readonly connections: readonly {
    readonly id: number;
    readonly title: string;
    readonly sendsBody: boolean;
  }[];
  readonly messages: readonly ListedMessage[];
  /** A notice that the list of packets was truncated, or an empty string. */
  readonly note: string;
  /** The listed packets as a file for Wireshark, in hexadecimal. */
  readonly pcapng: string;
}

export interface ListedMessage {
  readonly from: Side;
  readonly at: number;
  readonly name: string;
  readonly phase: 'tcp' | 'handshake' | 'http' | 'stream' | 'closing';
  /**
   * The protocol layers, innermost first. If a TLS record spans several packets, only the first is included.
   */
  readonly layers: readonly Layer[];
}

export interface Layer {
  readonly kind: 'unmasked' | 'decrypted' | 'record' | 'packet';
  readonly hex: string;
  readonly fields: readonly Field[];
}

const PACKETS_LISTED = 300;
const TCP_HANDSHAKE_PACKETS = 3;
const phases = {
  handshake: 'handshake',
  change_cipher_spec: 'handshake',
  application_data: 'http',
  alert: 'closing',
} as const;

export function buildListing({ connection, connections, keyLog, packets, records }: Captured): Listing {
  const listed = packets.slice(0, PACKETS_LISTED);
  const messages: ListedMessage[] = [];
  let next = 0;
  // How many bytes of the last listed TLS record are still to come. It goes negative when a packet contains
  // the start of another record.
  let pendingBytes = 0;
  let isStream = false;
  for (const [index, packet] of listed.entries()) {
    const { from, at, flags, payload } = packet;
    const isOpening = index < TCP_HANDSHAKE_PACKETS;
    const phase = isOpening ? 'tcp' : 'closing';
    if (isOpening || flags.includes('FIN') || flags.includes('RST'))
      messages.push({ from, at, name: flags.join(', '), phase, layers: [layer('packet', packet)] });
    pendingBytes -= payload.length;
    while (pendingBytes < 0) {
      const record = records[next++] as TlsRecord;
      const unmasked = record.unmasked ? [layer('unmasked', record.unmasked)] : [];
      const inside = record.sequence === undefined ? [] : [layer('decrypted', record.content)];
      messages.push({
        from,
        at,
        name: record.name,
        phase: isStream && record.type === 'application_data' ? 'stream' : phases[record.type],
        layers: [...unmasked, ...inside, layer('record', record), layer('packet', packet)],
      });
      pendingBytes += record.bytes.length;
      isStream ||= record.name === 'Switching Protocols';
    }
  }
  const isCut = packets.length > listed.length;
  const note = isCut ? `These are the first ${listed.length} of ${packets.length} packets.` : '';
  return { connection, connections, messages, note, pcapng: bytesToHex(encodePcapng(listed, keyLog)) };
}

const layer = (kind: Layer['kind'], { bytes, fields }: LabeledBytes): Layer => ({
  kind,
  hex: bytesToHex(bytes),
  fields,
});
