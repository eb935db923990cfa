/** Extracts the parts of a connection that are the same in every run. See recordings/wire/README.md. */
import { createHash } from 'node:crypto';
import type { Header } from '../../../../src/wire/http2/header-table.ts';
import { framesOf } from './frames.ts';
import {
  groupFrames,
  type HandshakeMessage,
  type RecordedConnection,
  type RecordedFrame,
  type RecordedRecord,
} from './recording.ts';
import { stableStream } from './stable-stream.ts';

/** The length of the encrypted TLS record for a Finished message, including its type byte and GCM tag. */
const FINISHED_BYTES = 53;

/**
 * Returns the parts of `connection` that can be compared with `recorded`, which may be encrypted or lack long
 * bodies.
 */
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
  // Whether kubectl closes an HTTP/1.1 watch before it exits is also a race.
  const isRace =
    recorded.http1 &&
    framesOf(recorded).at(-1)?.flagNames?.includes('END_STREAM') !== true &&
    !stream &&
    end > 0;
  const ending = end > 0 ? closed.slice(0, 1).map(({ by, how }) => ({ by, how })) : [];
  return { handshake, streams, stream, alert: isRace ? undefined : alert, closed: ending };
}

/**
 * Returns the key of a frame's group, such as `client 1` (sender and stream). Frame order is only compared
 * within a group. SETTINGS ACKs get their own, because their timing varies.
 */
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
  // Shorten labels such as `0x001d x25519` to the number, which is all that's on the wire.
  return JSON.parse(JSON.stringify(message).replace(/"(0x\w{4}) [^"]*"/g, '"$1"'));
}

/** Returns the comparable fields of a stream's frames, after merging consecutive DATA frames. */
function stableFrames(frames: readonly RecordedFrame[], recordedData: readonly RecordedFrame[]): unknown[] {
  const hasBodies = recordedData.every(({ body }) => body !== undefined);
  // A protobuf request has no recorded text, so compare its hash instead.
  const hasHash =
    !hasBodies && recordedData.length === 1 && recordedData[0]?.dir === 'client' && recordedData[0].sha256;
  const joined: RecordedFrame[] = [];
  for (const frame of frames) {
    // Ignore a server's RST_STREAM after END_STREAM. It's only sent if the request body is still in transit.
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

/** The headers whose values vary between runs or clusters. Only their lengths are compared. */
const varyingHeaders =
  /^(kubectl-session|sec-websocket-(key|accept)|audit-id|date|last-modified|expires|x-kubernetes-pf-\w+-uid)$/;

/** Masks a watch's timeout and sorts an Event field selector, both of which are random in client-go. */
const stablePath = (path: string): string =>
  path
    .replace(/(timeout=\w+&)?timeoutSeconds=\d+/, 'timeoutSeconds')
    .replace(/involvedObject\.[^&]*/, (selector) => selector.split('%2C').sort().join('%2C'));

/** Masks the timestamp from `kubectl rollout restart`, and the random container name from `kubectl debug`. */
const stableBody = (body: string): string => body.replace(/(restartedAt":"|"debugger-)[^"]*/g, '$1');

function stableHeaders(headers: readonly Header[]): string[] {
  const lines = headers.map(
    ([name, value]) =>
      `${name}: ${varyingHeaders.test(name) ? `${value.length} characters` : stablePath(value)}`,
  );
  const isPseudo = (line: string) => line.startsWith(':');
  return [...lines.filter(isPseudo), ...lines.filter((line) => !isPseudo(line)).sort()];
}
