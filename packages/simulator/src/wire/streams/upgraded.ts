/** A connection for exec, attach or port-forward, from the moment at which the server agrees to switch protocols. */
import type { ApiResponse } from '../../api/client/client.ts';
import type { ProcessStream } from '../../api/client/pod-streams.ts';
import { isStream, type LoggedStreamEvent, streamLog } from '../../api/client/stream-log.ts';
import type { ApiStatus } from '../../api/status.ts';
import type { RandomStream } from '../../sim/random.ts';
import { type Micros, seconds } from '../../sim/time.ts';
import type { Exchange } from '../capture/connection-log.ts';
import { group } from '../capture/fields.ts';
import type { ConnectionEnd, Write } from '../http/http-steps.ts';
import { encodeHead } from '../http/http1.ts';
import { httpDate } from '../http/response-headers.ts';
import { forwardPorts } from './port-forward.ts';
import { commandOverSpdy, commandOverWebSocket } from './remote-command.ts';
import { SpdySession } from './spdy.ts';
import { withPings } from './stream-parts.ts';
import { acceptHeaders, WebSocketFrames } from './websocket.ts';

const PING_PERIOD = seconds(5);
const TUNNEL_PING_PERIOD = seconds(10);

export interface Upgraded {
  readonly writes: readonly Write[];
  readonly ending: ConnectionEnd;
}

/**
 * Builds the traffic from `101 Switching Protocols` on. Returns undefined if the server didn't accept the
 * upgrade.
 * @param exit when kubectl exited, or the current time if it's still running
 */
export function buildUpgradedTraffic(
  { request, replies: [reply] }: Exchange,
  exit: ConnectionEnd,
  now: Micros,
  random: RandomStream,
): Upgraded | undefined {
  const { path, query = {}, headers = {} } = request;
  const [at, { status, body }] = (reply ?? [now, {}]) as [Micros, Partial<ApiResponse>];
  const isWebSocket = headers.upgrade === 'websocket';
  const forwards = path.endsWith('/portforward');
  // The command starts after the WebSocket opens, so a failure to start is reported on the stream instead of
  // as a 500.
  const failure = status === 500 ? (body as ApiStatus | undefined) : undefined;
  const error = failure?.reason === 'InternalError' && isWebSocket && !forwards && failure.message;
  if (!error && !isStream(body)) return undefined;

  const logged: readonly LoggedStreamEvent[] = error ? [{ kind: 'exited', at }] : streamLog(body);
  const last = logged.find((event) => ['exited', 'interrupted'].includes(event.kind) || 'error' in event);
  const events = last ? logged.slice(0, logged.indexOf(last) + 1) : logged;
  const period = forwards && isWebSocket ? TUNNEL_PING_PERIOD : PING_PERIOD;
  const steps = withPings(events, at, last?.at ?? (forwards ? now : exit.at), period);

  const accepted = isWebSocket
    ? acceptHeaders(headers['sec-websocket-key'] ?? '', headers['sec-websocket-protocol'] ?? '')
    : Object.entries({
        connection: 'Upgrade',
        upgrade: 'SPDY/3.1',
        'x-stream-protocol-version': forwards ? 'portforward.k8s.io' : 'v4.channel.k8s.io',
        date: httpDate(at),
      });
  const content = group('Switching Protocols', [encodeHead('HTTP/1.1 101 Switching Protocols', accepted)]);
  const response: Write = { at, from: 'server', content };
  const frames = new WebSocketFrames(random);
  const spdy = new SpdySession((at, from, name, frame) =>
    isWebSocket ? frames.message(at, from, name, frame) : { at, from, content: group(name, [frame]) },
  );
  if (forwards) {
    forwardPorts(steps, spdy);
    const close = last && isWebSocket ? [frames.control(last.at, 'client', 'close')] : [];
    // Ignore `exit`, because a port-forward keeps running in the background after its command returns.
    const ending: ConnectionEnd = last ? { at: last.at, by: 'client', notifies: true } : { at: now };
    return { writes: [response, ...spdy.writes, ...close], ending };
  }
  const stream = body as ProcessStream;
  const exitCode = path.endsWith('/attach') ? 0 : stream.exitCode;
  const command = { at, query, steps, exitCode, error: error || stream.error };
  const writes = isWebSocket ? commandOverWebSocket(command, frames) : commandOverSpdy(command, spdy);
  return {
    writes: [response, ...writes],
    ending: last?.kind === 'exited' ? { at: last.at, by: 'server', notifies: true } : exit,
  };
}
