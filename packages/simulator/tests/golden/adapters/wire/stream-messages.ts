/** Reads the WebSocket and SPDY frames of a connection that has switched protocols. It shares no code with the engine. */
import { constants, inflateSync } from 'node:zlib';
import { dictionary } from '../../../../node/spdy-headers.ts';
import type { Side } from '../../../../src/wire/capture/fields.ts';
import { http1Frames, SentBytes } from './frames.ts';
import type { RecordedConnection } from './recording.ts';

export interface StreamMessage {
  readonly dir: Side;
  readonly us: number;
  /**
   * The message's channel or SPDY stream, such as `stdout` or `data 0`, or else its frame type, such as
   * `ping`.
   */
  readonly lane: string;
  /** The data as Latin-1 text, or a description of a control frame, such as `FIN`. */
  readonly text: string;
  readonly isData: boolean;
}

interface Piece {
  readonly us: number;
  readonly bytes: Buffer;
}

const channels = ['stdin', 'stdout', 'stderr', 'error', 'resize'];
const controls: Record<number, string> = { 8: 'close', 9: 'ping', 10: 'pong' };

/** Whether the recording has lost bytes that are needed to read the frames. */
export const isLossy = (connection: RecordedConnection): boolean =>
  (['client', 'server'] as const).some((dir) => new SentBytes(connection, dir).isLossy);

/**
 * Decodes the messages that were sent after a connection switched protocols, or none if it never did. If the
 * recording has lost bytes, returns only the server's final Status.
 */
export function streamMessages(connection: RecordedConnection): StreamMessage[] {
  const sides = (['client', 'server'] as const).map((dir) => new SentBytes(connection, dir));
  const heads = sides.map((sent) => Object.fromEntries([...http1Frames(sent)][0]?.headers ?? []));
  if (heads[1]?.[':status'] !== '101') return [];
  if (isLossy(connection)) return statusIn(sides[1] as SentBytes);
  const { upgrade, 'sec-websocket-protocol': protocol = '' } = heads[1];
  const lanes = new Map<number, string>();
  return sides.flatMap((sent) => {
    const { dir } = sent;
    if (upgrade !== 'websocket') return [...spdyMessages(dir, [...rawPieces(sent)], lanes)];
    const frames = [...webSocketFrames(sent)];
    const binary = frames.filter(({ opcode }) => !controls[opcode]);
    const others = frames.flatMap(({ opcode, us, bytes }) =>
      controls[opcode] ? { dir, us, lane: controls[opcode], text: bytes.toString('hex'), isData: false } : [],
    );
    const inside = protocol.startsWith('SPDY')
      ? spdyMessages(dir, binary, lanes)
      : binary.map((each) => channelMessage(dir, each));
    return [...inside, ...others];
  });
}

function statusIn(sent: SentBytes): StreamMessage[] {
  const status = /{("metadata":{},)?"status":"(Success"|Failure".*[\d}])}/.exec(sent.rest.toString('latin1'));
  sent.take(status?.index ?? 0);
  return status ? [{ dir: sent.dir, us: sent.us, lane: 'error', text: status[0], isData: true }] : [];
}

function* rawPieces(sent: SentBytes): Generator<Piece> {
  while (sent.rest.length > 0) yield { us: sent.us, bytes: sent.take(256) };
}

function* webSocketFrames(sent: SentBytes): Generator<Piece & { readonly opcode: number }> {
  while (sent.rest.length >= 2) {
    const { us } = sent;
    const [first = 0, second = 0] = sent.take(2);
    const short = second & 127;
    const length =
      short < 126 ? short : sent.take(short === 126 ? 2 : 8).reduce((sum, byte) => sum * 256 + byte);
    const key = sent.take(second & 128 ? 4 : 0);
    if (key.length > 0 !== (sent.dir === 'client')) throw new Error('Only a client masks its frames.');
    const bytes = Buffer.from(sent.take(length).map((byte, at) => byte ^ (key[at % 4] ?? 0)));
    yield { us, opcode: first & 15, bytes };
  }
}

function channelMessage(dir: Side, { us, bytes }: Piece): StreamMessage {
  const [channel = 0, closed = 0] = bytes;
  if (channel === 255) return { dir, us, lane: channels[closed] ?? '', text: 'FIN', isData: false };
  const text = bytes.subarray(1).toString('latin1');
  return { dir, us, lane: channels[channel] ?? '', text: text || 'ready', isData: text !== '' };
}

/**
 * Decodes one side's SPDY frames. `lanes` maps stream IDs to names, and grows as the client opens streams.
 */
function* spdyMessages(
  dir: Side,
  pieces: readonly Piece[],
  lanes: Map<number, string>,
): Generator<StreamMessage> {
  const readHeaders = createHeaderReader();
  let unread = Buffer.alloc(0);
  for (const { us, bytes } of pieces) {
    unread = Buffer.concat([unread, bytes]);
    while (unread.length >= 8 && unread.length >= 8 + unread.readUIntBE(5, 3)) {
      const [start, flags] = [unread.readUInt32BE(), unread.readUInt8(4)];
      const payload = unread.subarray(8, 8 + unread.readUIntBE(5, 3));
      unread = unread.subarray(8 + payload.length);
      const type = start >>> 16 === 0x8003 ? start & 0xffff : undefined;
      const stream = type ? payload.readUInt32BE() : start;
      const headers = type === 1 || type === 2 ? readHeaders(payload.subarray(type === 1 ? 10 : 4)) : {};
      if (type === 1) lanes.set(stream, [headers['streamtype'], headers['requestid']].join(' ').trim());
      const event = (lane: string, text: string) => ({ dir, us, lane, text, isData: false });
      const lane = lanes.get(stream) ?? '';
      if (type === 1 || type === 2)
        yield event(lane, `open ${stream} ${new URLSearchParams(Object.entries(headers).sort())}`);
      else if (type === 3) yield event(lane, `RST_STREAM ${payload.readUInt32BE(4)}`);
      else if (type)
        yield event(type === 6 ? 'SPDY ping' : 'close', `SPDY ${type} ${payload.toString('hex')}`);
      else if (payload.length > 0) yield { dir, us, lane, text: payload.toString('latin1'), isData: true };
      if (flags & 1) yield event(lane, 'FIN');
    }
  }
}

/** Returns a function that decompresses one side's SPDY header blocks, which share one zlib stream. */
function createHeaderReader(): (block: Buffer) => Record<string, string> {
  const blocks: Buffer[] = [];
  let offset = 0;
  return (block) => {
    blocks.push(block);
    const plain = inflateSync(Buffer.concat(blocks), { dictionary, finishFlush: constants.Z_SYNC_FLUSH });
    const next = (): string => {
      const start = offset + 4;
      offset = start + plain.readUInt32BE(offset);
      return plain.toString('utf8', start, offset);
    };
    const length = plain.readUInt32BE(offset);
    offset += 4;
    return Object.fromEntries(Array.from({ length }, () => [next(), next()]));
  };
}
