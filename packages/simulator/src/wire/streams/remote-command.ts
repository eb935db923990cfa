/** exec and attach, over a WebSocket or SPDY. Source: k8s.io/client-go/tools/remotecommand, k8s.io/apiserver/pkg/util/proxy. */
import type { ProcessStream } from '../../api/client/pod-streams.ts';
import { goJsonText } from '../../api/encoding/go-values.ts';
import { bytesOf, join, type LabeledBytes, type Side, uint } from '../capture/fields.ts';
import type { Write } from '../http/http-steps.ts';
import { labeledBody } from '../http/json-body.ts';
import type { SpdySession } from './spdy.ts';
import { type StreamStep, textPieces } from './stream-parts.ts';
import type { WebSocketFrames } from './websocket.ts';

export interface RemoteCommand extends Partial<Pick<ProcessStream, 'exitCode' | 'error'>> {
  /** When the connection switched protocols. */
  readonly at: number;
  readonly query: Readonly<Record<string, string>>;
  readonly steps: readonly StreamStep[];
}

/** The channels, indexed by their number. Kubernetes calls `status` the error stream. */
const channels = ['stdin', 'stdout', 'stderr', 'status', 'resize'] as const;
const CLOSE_CHANNEL = 255;

type Channel = (typeof channels)[number];

interface Protocol {
  send(at: number, channel: Channel, content: LabeledBytes): void;
  closeInput(at: number): void;
  ping(at: number, count: number): void;
  close(at: number): void;
}

const senderOn = (channel: Channel): Side =>
  channel === 'stdin' || channel === 'resize' ? 'client' : 'server';
const json = (value: object, end = ''): LabeledBytes => labeledBody(bytesOf(goJsonText(value) + end));

export function commandOverWebSocket(command: RemoteCommand, frames: WebSocketFrames): Write[] {
  const number = (channel: Channel) => uint('channel', 1, channels.indexOf(channel), channel);
  const writes = [frames.message(command.at, 'server', 'ready', number('stdout'))];
  run(command, {
    send: (at, channel, content) =>
      writes.push(frames.message(at, senderOn(channel), channel, join([number(channel), content]))),
    closeInput(at) {
      const content = join([uint('channel', 1, CLOSE_CHANNEL, 'close'), number('stdin')]);
      writes.push(frames.message(at, 'client', 'end of stdin', content));
    },
    ping: (at) => writes.push(frames.control(at, 'client', 'ping'), frames.control(at, 'server', 'pong')),
    close: (at) => writes.push(frames.control(at, 'server', 'close')),
  });
  return writes;
}

export function commandOverSpdy(command: RemoteCommand, spdy: SpdySession): Write[] {
  const { stdin, tty } = command.query;
  const input: Channel[] = stdin ? ['stdin'] : [];
  const wanted: Channel[] = ['status', ...input, 'stdout', tty ? 'resize' : 'stderr'];
  const streams = wanted.map((name) =>
    spdy.open(command.at, { streamtype: name === 'status' ? 'error' : name }),
  );
  const streamOf = (channel: Channel) => streams[wanted.indexOf(channel)] ?? 0;
  run(command, {
    send: (at, channel, content) => spdy.data(at, senderOn(channel), streamOf(channel), channel, content),
    closeInput: (at) => spdy.finish(at, 'client', streamOf('stdin')),
    ping: (at, count) => spdy.ping(at, count),
    close(at) {
      for (const stream of streams) spdy.reset(at, 'server', stream);
      spdy.goAway(at, 'server');
    },
  });
  return spdy.writes;
}

function run(command: RemoteCommand, protocol: Protocol): void {
  const { tty } = command.query;
  const send = (at: number, channel: Channel, text: string) => {
    for (const piece of textPieces(text)) protocol.send(at, channel, piece);
  };
  if (tty) protocol.send(command.at, 'resize', json({ Width: 80, Height: 24 }, '\n'));
  for (const step of command.steps) {
    const { at } = step;
    if (step.kind === 'ping') protocol.ping(at, step.count);
    else if (step.kind === 'stdin-closed') protocol.closeInput(at);
    else if (step.kind === 'exited') {
      protocol.send(at, 'status', json(statusOf(command)));
      protocol.close(at);
    } else if ('text' in step && !tty) send(at, step.kind, step.text);
    else if ('text' in step) {
      // A terminal merges stderr into stdout, and echoes its input there.
      if (step.kind === 'stdin') send(at, 'stdin', step.text.replaceAll('\n', '\r'));
      send(at, 'stdout', step.text.replaceAll('\x04', '').replace(/\r?\n/g, '\r\n'));
    }
  }
}

function statusOf({ exitCode, error }: RemoteCommand): object {
  const failure = (message: string, reason: string, cause: object) => ({
    ...{ metadata: {}, status: 'Failure', message, reason },
    details: { causes: [cause] },
  });
  if (error) {
    const cause = { message: error.replace('Internal error occurred: ', '') };
    return { ...failure(error, 'InternalError', cause), code: 500 };
  }
  if (!exitCode) return { metadata: {}, status: 'Success' };
  return failure(
    `command terminated with non-zero exit code: command terminated with exit code ${exitCode}`,
    'NonZeroExitCode',
    { reason: 'ExitCode', message: String(exitCode) },
  );
}
