/**
 * Upgrades a request to a stream. Tries a WebSocket first, and falls back to SPDY. Source:
 * client-go/tools/remotecommand.
 */

import type { ApiRequest } from '../../api/client/client.ts';
import { BASE64_DIGITS } from '../../api/encoding/base64.ts';
import { StatusError } from '../../api/status.ts';
import { CommandError } from '../errors/errors.ts';
import { logVerbose } from '../errors/klog.ts';
import { withErrorPrefix } from '../errors/printed-error.ts';
import type { Session } from '../session.ts';
import { logStream } from './logged-streams.ts';

/** The subprotocol that kubectl requests over a WebSocket, and the list that it offers over SPDY. */
type Protocols = readonly [webSocket: string, spdy: string];

const channels: Protocols = [
  'v5.channel.k8s.io',
  'v5.channel.k8s.io, v4.channel.k8s.io, v3.channel.k8s.io, v2.channel.k8s.io, channel.k8s.io',
];

export async function upgrade<T>(
  session: Session,
  request: Pick<ApiRequest, 'path' | 'query' | 'repeatedQuery'>,
  [webSocket, spdy]: Protocols = channels,
): Promise<T> {
  const { sim, env } = session.environment;
  const send = async (method: 'GET' | 'POST', headers: object): Promise<T> =>
    logStream(
      await session.request<T>({
        ...request,
        method,
        client: 'stream',
        headers: { connection: 'Upgrade', ...headers },
      }),
      sim,
    );
  const isCommand = webSocket === channels[0];
  const gate = env?.[`KUBECTL_${isCommand ? 'REMOTE_COMMAND' : 'PORT_FORWARD'}_WEBSOCKETS`];
  try {
    if (gate?.toLowerCase() !== 'false') {
      const stream = await send('GET', {
        upgrade: 'websocket',
        'sec-websocket-key': `${sim.random('kubectl websocket').text(21, BASE64_DIGITS)}A==`,
        'sec-websocket-protocol': webSocket,
        'sec-websocket-version': '13',
      });
      if (isCommand) {
        logVerbose(session, 4, 'websocket.go:134', `"Subprotocol negotiated" protocol="${webSocket}"`);
        logVerbose(session, 5, 'websocket.go:269', '"Websocket read starts" deadline="1m1s"');
      }
      return stream;
    }
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    // For exec and attach, an InternalError arrives after the WebSocket has opened, so there's no fallback to
    // SPDY.
    if (error.status.reason === 'InternalError' && isCommand) throw new CommandError(error.message);
  }
  return withErrorPrefix(
    'unable to upgrade connection: ',
    send('POST', { upgrade: 'SPDY/3.1', 'x-stream-protocol-version': spdy }),
  );
}
