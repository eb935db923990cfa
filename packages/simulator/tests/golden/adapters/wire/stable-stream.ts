/** The parts of an exec, attach or port-forward that are the same in every run. */
import { unpackTar } from '../../../../src/api/encoding/tar.ts';
import { exchangesOf } from './exchanges.ts';
import type { RecordedConnection } from './recording.ts';
import { isLossy, type StreamMessage, streamMessages } from './stream-messages.ts';

export interface StableStream {
  /** What each side sent on each channel, with consecutive data messages merged. */
  readonly lanes: Readonly<Record<string, unknown[]>>;
  /** Whether one side ended the stream. The reply, TLS alerts and kubectl's exit then come in any order. */
  readonly hasEnded: boolean;
}

/** Returns a stream's comparable parts, or undefined if the recorded connection didn't switch protocols. */
export function stableStream(
  connection: RecordedConnection,
  recorded: RecordedConnection,
): StableStream | undefined {
  const [exchange] = exchangesOf(recorded);
  if (exchange?.response.headers[':status'] !== '101') return undefined;
  const forwards = exchange.path.endsWith('/portforward');
  const all = streamMessages(connection);
  const closer = forwards ? 'client' : 'server';
  const close = all.find(({ dir, lane }) => dir === closer && lane === 'close');
  const failure = all.find(({ isData, lane }) => isData && lane.startsWith('error '));
  const isCompared = (message: StreamMessage): boolean => {
    const { dir, lane, isData } = message;
    if (isLossy(recorded)) return lane === 'error' && isData;
    if (lane === 'close') return message === close;
    // The client may or may not get to write to a port that turns out to be closed.
    return !(failure && dir === 'client' && isData && lane === failure.lane.replace('error', 'data'));
  };
  const lanes: Record<string, StreamMessage[]> = {};
  for (const message of all.filter(isCompared)) {
    const messages = (lanes[`${message.dir} ${message.lane}`] ??= []);
    const before = message.isData && messages.at(-1)?.isData ? messages.pop() : undefined;
    messages.push({ ...message, text: (before?.text ?? '') + message.text });
  }
  const isSpdy = exchange.method === 'POST';
  return {
    lanes: Object.fromEntries(
      Object.entries(lanes).map(([lane, messages]) => [
        lane,
        messages.map((each) => comparableContent(each, isSpdy)),
      ]),
    ),
    hasEnded: isLossy(recorded) ? forwards || 'server error' in lanes : close !== undefined,
  };
}

function comparableContent({ lane, text, isData }: StreamMessage, isSpdy: boolean): unknown {
  // For a tar archive (from `kubectl cp`), only compare names and contents, not owners or timestamps.
  if (lane === 'stdin' && isData && text.slice(257, 262) === 'ustar')
    return unpackTar(Buffer.from(text, 'latin1').toString())?.flatMap(({ kind, name, text }) =>
      kind === 'file' ? { name, text } : [],
    );
  if (lane !== 'error' || !isData || !isSpdy) return text;
  // Over SPDY, the container runtime writes the Status, so ignore its message.
  const { status, reason } = JSON.parse(text);
  return { status, reason };
}
