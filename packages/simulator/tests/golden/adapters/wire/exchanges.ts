/** Groups a recorded connection's frames into HTTP requests and their responses. */
import type { Header } from '../../../../src/wire/http2/header-table.ts';
import { framesOf } from './frames.ts';
import { groupFrames, type RecordedConnection, type RecordedFrame } from './recording.ts';

export interface RecordedMessage {
  /** When the first frame was sent, in microseconds. */
  readonly us: number;
  readonly headers: Readonly<Record<string, string>>;
  /** All headers in order, including repeated ones. */
  readonly allHeaders: readonly Header[];
  readonly data: readonly RecordedFrame[];
  /** The body's text, or undefined if it's binary or was too long to record. */
  readonly body: string | undefined;
}

export interface RecordedExchange {
  readonly connection: RecordedConnection;
  readonly method: string;
  readonly path: string;
  readonly query: URLSearchParams;
  readonly request: RecordedMessage;
  readonly response: RecordedMessage;
  /** When the client reset the stream, or else when the connection was closed, in microseconds. */
  readonly cancelledAt: number;
}

export function exchangesOf(connection: RecordedConnection): RecordedExchange[] {
  const streams = groupFrames(
    framesOf(connection).filter(({ stream }) => stream),
    ({ stream }) => stream,
  );
  return [...streams.values()].map((frames) => {
    const request = joinFrames(frames.filter(({ dir }) => dir === 'client'));
    const response = joinFrames(frames.filter(({ dir }) => dir === 'server'));
    const { ':method': method = '', ':path': target = '' } = request.headers;
    const [path = '', search] = target.split('?');
    const cancelledAt =
      (frames.find(({ frame }) => frame === 'RST_STREAM') ?? connection.closed?.[0])?.us ?? 0;
    return { cancelledAt, connection, method, path, query: new URLSearchParams(search), request, response };
  });
}

/** The JSON object in a message, if the recording has it. */
export function objectIn<T = Record<string, unknown>>({
  body,
}: Pick<RecordedMessage, 'body'>): T | undefined {
  try {
    return body?.startsWith('{') ? JSON.parse(body) : undefined;
  } catch {
    return undefined;
  }
}

function joinFrames(frames: readonly RecordedFrame[]): RecordedMessage {
  const headers = frames.flatMap((frame) => frame.headers ?? []);
  const data = frames.filter(({ frame }) => frame === 'DATA');
  return {
    us: frames[0]?.us ?? 0,
    headers: Object.fromEntries(headers),
    allHeaders: headers,
    data,
    body: data.every(({ body }) => body !== undefined) ? data.map(({ body }) => body).join('') : undefined,
  };
}
