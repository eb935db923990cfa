/** The parts of a connection that are the same in every run, according to the README of golden/wire. */
import type { Header } from '../../../../src/engine/wire/http2/header-table.ts';
import {
  framesOf,
  groupFrames,
  type HandshakeMessage,
  type RecordedConnection,
  type RecordedFrame,
  type RecordedRecord,
} from './recording.ts';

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
  const unknown = framesOf(recorded)
    .filter(({ frame, body }) => frame === 'DATA' && body === undefined)
    .map(laneOf);
  const lanes = groupFrames(
    framesOf(connection).filter(({ frame }) => frame !== 'WINDOW_UPDATE'),
    laneOf,
  );
  return {
    handshake,
    streams: Object.fromEntries(
      [...lanes].map(([lane, frames]) => [lane, stableFrames(frames, !unknown.includes(lane))]),
    ),
    alerts: tlsRecords.flatMap(({ dir, alert }) => (alert ? `${dir} ${alert}` : [])),
    closed: closed.slice(0, 1).map(({ by, how }) => ({ by, how })),
  };
}

const laneOf = ({ dir, stream = 0 }: RecordedFrame) => `${dir} ${stream}`;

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
function stableFrames(frames: readonly RecordedFrame[], hasBodies: boolean): unknown[] {
  const joined: RecordedFrame[] = [];
  for (const frame of frames) {
    const before = frame.frame === 'DATA' && joined.at(-1)?.frame === 'DATA' ? joined.pop() : undefined;
    joined.push(
      before
        ? {
            ...frame,
            body: `${before.body}${frame.body}`,
            length: (before.length ?? 0) + (frame.length ?? 0),
          }
        : frame,
    );
  }
  return joined.map(
    ({ frame, flagNames = [], length, body, settings = [], headers, errorCode, lastStream }) => ({
      ...{ frame, flagNames, errorCode, lastStream },
      settings: settings.map(({ id, value }) => [id, value]),
      ...(hasBodies && { body }),
      ...(headers ? { headers: stableHeaders(headers) } : { length }),
    }),
  );
}

/** Their values differ from run to run, or from cluster to cluster. */
const varying = /^(kubectl-session|audit-id|date|last-modified|expires|x-kubernetes-pf-\w+-uid)$/;

/** client-go picks the timeout of an informer's watch at random. */
const stablePath = (path: string): string =>
  path.replace(/(timeout=\w+&)?timeoutSeconds=\d+/, 'timeoutSeconds');

function stableHeaders(headers: readonly Header[]): string[] {
  const lines = headers.map(
    ([name, value]) => `${name}: ${varying.test(name) ? `${value.length} characters` : stablePath(value)}`,
  );
  const isPseudo = (line: string) => line.startsWith(':');
  return [...lines.filter(isPseudo), ...lines.filter((line) => !isPseudo(line)).sort()];
}
