/** TCP segments in IPv4 packets (RFC 9293), with the options that Linux uses. No packet is ever lost. */
import type { RandomStream } from '../sim/random.ts';
import type { Micros } from '../sim/time.ts';
import {
  bigEndian,
  chunks,
  concat,
  type Field,
  field,
  group,
  join,
  type LabeledBytes,
  peerOf,
  type Side,
  uint,
} from './capture/fields.ts';

const flagBits = { FIN: 1, SYN: 2, RST: 4, PSH: 8, ACK: 16 } as const;
type TcpFlag = keyof typeof flagBits;

/** An IP packet with a TCP segment in it. */
export interface Packet {
  readonly from: Side;
  readonly at: Micros;
  /** The TCP flags that are set, such as `SYN` and `ACK`. */
  readonly flags: readonly string[];
  /** The TLS bytes that it carries. */
  readonly payload: Uint8Array;
  readonly bytes: Uint8Array;
  readonly fields: readonly Field[];
}

/** The maximum segment size on Ethernet. The timestamps take 12 bytes of it. */
const MSS = 1460;
const PAYLOAD_BYTES_MAX = MSS - 12;
const WINDOW_SCALE = 10;
/** The size of an IP header, and also of a TCP header, without options. */
const HEADER_BYTES = 20;
const PROTOCOL_TCP = 6;

class Endpoint {
  readonly address: Uint8Array;
  readonly port: number;
  readonly firstSequence: number;
  readonly clockOffset: number;
  packetId: number;
  sent = 0;
  timestamp = 0;
  unacknowledged = 0;

  constructor(hostAndPort: string, random: RandomStream) {
    const [host = '', port] = hostAndPort.split(':');
    this.address = Uint8Array.from(host.split('.'), Number);
    this.port = Number(port);
    this.firstSequence = random.bits();
    this.clockOffset = random.bits();
    this.packetId = random.below(0x1_0000);
  }

  /** Returns a field with the sequence number of the next byte that this endpoint will send. */
  sequence(name: string): LabeledBytes {
    const number = (this.firstSequence + this.sent) >>> 0;
    return uint(name, 4, number, `${number} (start + ${this.sent})`);
  }
}

export class TcpConnection {
  readonly packets: Packet[] = [];
  readonly #ends: Readonly<Record<Side, Endpoint>>;

  /** `client` and `server` are addresses with a port, such as `172.18.0.2:6443`. */
  constructor(client: string, server: string, random: RandomStream) {
    this.#ends = { client: new Endpoint(client, random), server: new Endpoint(server, random) };
  }

  /** Sends bytes in as many segments as they need. The receiver acknowledges every second one. */
  write(at: number, from: Side, bytes: Uint8Array): void {
    const payloads = chunks(bytes, PAYLOAD_BYTES_MAX);
    for (const payload of payloads) {
      this.send(at, from, payload === payloads.at(-1) ? ['PSH', 'ACK'] : ['ACK'], payload);
      if (++this.#ends[from].unacknowledged === 2) this.send(at, peerOf(from), ['ACK']);
    }
  }

  send(at: number, from: Side, flags: readonly TcpFlag[], payload: Uint8Array = new Uint8Array()): void {
    const [sender, receiver] = [this.#ends[from], this.#ends[peerOf(from)]];
    sender.timestamp = (sender.clockOffset + Math.floor(at / 1000)) >>> 0;
    const segment = join([tcpHeader(sender, receiver, flags, payload), field('TLS bytes', payload)]);
    const packet = join([ipHeader(sender, receiver, segment.bytes.length), segment]);
    this.packets.push({ from, at: at as Micros, flags, payload, ...packet });
    sender.sent += flags.includes('SYN') || flags.includes('FIN') ? 1 : payload.length;
    sender.packetId = (sender.packetId + 1) & 0xffff;
    receiver.unacknowledged = 0;
  }
}

function ipHeader(sender: Endpoint, receiver: Endpoint, length: number): LabeledBytes {
  const before = [
    uint('version and header length', 1, 0x45, `IPv4, ${HEADER_BYTES} bytes`),
    uint('type of service', 1, 0),
    uint('total length', 2, HEADER_BYTES + length),
    uint('identification', 2, sender.packetId),
    uint('fragmentation', 2, 0x4000, "don't fragment"),
    uint('time to live', 1, 64),
    uint('protocol', 1, PROTOCOL_TCP, 'TCP'),
  ];
  const [source, destination] = [sender.address.join('.'), receiver.address.join('.')];
  const after = [
    field('source address', sender.address, source),
    field('destination address', receiver.address, destination),
  ];
  const sum = checksum(join([...before, ...after]).bytes);
  return group('IP header', [...before, sum, ...after], `${source} to ${destination}`);
}

function tcpHeader(
  sender: Endpoint,
  receiver: Endpoint,
  flags: readonly TcpFlag[],
  payload: Uint8Array,
): LabeledBytes {
  const options = group('options', tcpOptions(sender, receiver, flags));
  const length = HEADER_BYTES + options.bytes.length;
  const bits = flags.reduce((all, flag) => all | flagBits[flag], 0);
  const window = flags.includes('RST') ? 0 : 64;
  const before = [
    uint('source port', 2, sender.port),
    uint('destination port', 2, receiver.port),
    sender.sequence('sequence number'),
    flags.includes('ACK')
      ? receiver.sequence('acknowledgment number')
      : uint('acknowledgment number', 4, 0, 'none'),
    uint('header length', 1, (length / 4) << 4, `${length} bytes`),
    uint('flags', 1, bits, flags.join(', ')),
    flags.includes('SYN')
      ? uint('window', 2, 44 * MSS)
      : uint('window', 2, window, `${window} × ${1 << WINDOW_SCALE}`),
  ];
  const after = [uint('urgent pointer', 2, 0), options];
  const pseudoHeader = [
    sender.address,
    receiver.address,
    bigEndian(2, PROTOCOL_TCP),
    bigEndian(2, length + payload.length),
  ];
  const sum = checksum(concat([...pseudoHeader, join([...before, ...after]).bytes, payload]));
  return group('TCP header', [...before, sum, ...after], flags.join(', '));
}

function tcpOptions(sender: Endpoint, receiver: Endpoint, flags: readonly TcpFlag[]): LabeledBytes[] {
  const option = (name: string, kind: number, size: number, ...values: number[]) => {
    const header = Uint8Array.of(kind, 2 + size * values.length);
    return field(name, concat([header, ...values.map((value) => bigEndian(size, value))]), values.join(', '));
  };
  const padding = (length: number) => field('padding', new Uint8Array(length).fill(1));
  const timestamps = option('timestamps', 8, 4, sender.timestamp, receiver.timestamp);
  if (flags.includes('RST')) return [];
  if (!flags.includes('SYN')) return [padding(2), timestamps];
  return [
    option('maximum segment size', 2, 2, MSS),
    option('SACK permitted', 4, 0),
    timestamps,
    padding(1),
    option('window scale', 3, 1, WINDOW_SCALE),
  ];
}

/** Computes the Internet checksum (RFC 1071). */
function checksum(bytes: Uint8Array): LabeledBytes {
  let sum = bytes.reduce((total, byte, at) => total + (at % 2 === 0 ? byte << 8 : byte), 0);
  while (sum > 0xffff) sum = (sum & 0xffff) + (sum >>> 16);
  return uint('checksum', 2, sum ^ 0xffff, `0x${(sum ^ 0xffff).toString(16).padStart(4, '0')}`);
}
