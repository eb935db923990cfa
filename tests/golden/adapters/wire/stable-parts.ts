/** The parts of a connection that are the same in every run, according to the README of golden/wire. */
import { createHash } from 'node:crypto';
import type { Header } from '../../../../src/engine/wire/http2/header-table.ts';
import { framesOf } from './frames.ts';
import {
  groupFrames,
  type HandshakeMessage,
  type RecordedConnection,
  type RecordedFrame,
  type RecordedRecord,
} from './recording.ts';
import { stableStream } from './stable-stream.ts';

/** A Finished message with its record's type and tag. */
const FINISHED_BYTES = 53;

/** @param recorded decides what can be compared: it may not be decrypted, and it leaves out long bodies */
export function stableParts(
  connection: RecordedConnection,
  recorded: RecordedConnection,
  isDecrypted: boolean,
) {
  const { tlsRecords, closed = [] } = connection;
  // After the handshake, the lengths of records depend on the order of headers and on timing.
  const end = tlsRecords.findIndex(({ dir, length }) => dir === 'client' && length === FINISHED_BYTES) + 1;
  const handshake = tlsRecords.slice(0, end || undefined).map((each) => stableRecord(each, isDecrypted));
  if (!isDecrypted) return { handshake };
  const data = groupFrames(
    framesOf(recorded).filter(({ frame }) => frame === 'DATA'),
    laneOf,
  );
  const lanes = groupFrames(
    framesOf(connection).filter(({ frame }) => frame !== 'WINDOW_UPDATE'),
    laneOf,
  );
  const streams = Object.fromEntries(
    [...lanes].map(([lane, frames]) => [lane, stableFrames(frames, data.get(lane) ?? [])]),
  );
  const stream = stableStream(connection, recorded);
  if (stream?.hasEnded) return { handshake, streams, stream };
  // The first alert ends the connection. Whether the other side gets to send one, too, is a race.
  const [alert] = tlsRecords.flatMap(({ dir, alert }) => (alert ? `${dir} ${alert}` : []));
  // So is whether kubectl closes a watch over HTTP/1.1 before it exits.
  const isRace =
    recorded.http1 &&
    framesOf(recorded).at(-1)?.flagNames?.includes('END_STREAM') !== true &&
    !stream &&
    end > 0;
  const ending = end > 0 ? closed.slice(0, 1).map(({ by, how }) => ({ by, how })) : [];
  return { handshake, streams, stream, alert: isRace ? undefined : alert, closed: ending };
}

/** When a side confirms the other's settings depends on when they arrive. */
const laneOf = ({ dir, stream = 0, frame, flagNames }: RecordedFrame): string =>
  `${dir} ${frame === 'SETTINGS' && flagNames?.includes('ACK') ? 'ACK' : stream}`;

const stableRecord = ({ dir, recordType, length, handshake }: RecordedRecord, isDecrypted: boolean) => ({
  ...{ dir, recordType, length },
  messages: isDecrypted || recordType === 'handshake' ? handshake?.map(stableMessage) : undefined,
});

function stableMessage({ extensions, certificates, ...rest }: HandshakeMessage): unknown {
  const message = {
    ...rest,
    extensions: (extensions ?? []).map(({ type, length, value }) => ({ type, length, value })),
    certificates: (certificates ?? []).map(({ derLength, publicKey }) => ({ derLength, publicKey })),
  };
  // `0x001d x25519`: only the number is on the wire.
  return JSON.parse(JSON.stringify(message).replace(/"(0x\w{4}) [^"]*"/g, '"$1"'));
}

/** DATA frames in a row count as one. */
function stableFrames(frames: readonly RecordedFrame[], recordedData: readonly RecordedFrame[]): unknown[] {
  const hasBodies = recordedData.every(({ body }) => body !== undefined);
  // A request in protobuf has no text, but its hash says as much.
  const hasHash =
    !hasBodies && recordedData.length === 1 && recordedData[0]?.dir === 'client' && recordedData[0].sha256;
  const joined: RecordedFrame[] = [];
  for (const frame of frames) {
    // The server resets a stream that it has ended if the request's body is still on its way.
    if (
      frame.dir === 'server' &&
      frame.frame === 'RST_STREAM' &&
      joined.at(-1)?.flagNames?.includes('END_STREAM')
    )
      continue;
    const before = frame.frame === 'DATA' && joined.at(-1)?.frame === 'DATA' ? joined.pop() : undefined;
    joined.push(
      before
        ? {
            ...frame,
            body: `${before.body}${frame.body}`,
            hex: `${before.hex}${frame.hex}`,
            length: (before.length ?? 0) + (frame.length ?? 0),
          }
        : frame,
    );
  }
  return joined.map(
    ({
      frame,
      flagNames = [],
      length,
      body,
      settings = [],
      headers,
      errorCode,
      lastStream,
      hex = '',
      sha256,
    }) => ({
      ...{ frame, flagNames, errorCode, lastStream },
      settings: settings.map(({ id, value }) => [id, value]),
      ...(hasBodies && { body: body && stableBody(body) }),
      ...(hasHash &&
        frame === 'DATA' && { sha256: sha256 ?? createHash('sha256').update(hex, 'hex').digest('hex') }),
      ...(headers ? { headers: stableHeaders(headers) } : { length }),
    }),
  );
}

/** Their values differ from run to run, or from cluster to cluster. */
const varying =
  /^(kubectl-session|sec-websocket-(key|accept)|audit-id|date|last-modified|expires|x-kubernetes-pf-\w+-uid)$/;

/** client-go picks the timeout of an informer's watch at random, and the order of the fields that select events. */
const stablePath = (path: string): string =>
  path
    .replace(/(timeout=\w+&)?timeoutSeconds=\d+/, 'timeoutSeconds')
    .replace(/involvedObject\.[^&]*/, (selector) => selector.split('%2C').sort().join('%2C'));

/** `rollout restart` sends the time, and `debug` makes up a name. */
const stableBody = (body: string): string => body.replace(/(restartedAt":"|"debugger-)[^"]*/g, '$1');

function stableHeaders(headers: readonly Header[]): string[] {
  const lines = headers.map(
    ([name, value]) => `${name}: ${varying.test(name) ? `${value.length} characters` : stablePath(value)}`,
  );
  const isPseudo = (line: string) => line.startsWith(':');
  return [...lines.filter(isPseudo), ...lines.filter((line) => !isPseudo(line)).sort()];
}
