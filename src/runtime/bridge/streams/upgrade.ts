/** Requests that switch their connection to a WebSocket or to SPDY: exec, attach and port-forward. */
import { type IncomingMessage, STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { createWebSocketStream, WebSocketServer } from 'ws';
import type { ApiResponse } from '#engine';
import { type Backend, failureResponse, serializeBody, UNREAD_BYTES_MAX } from '../answer.ts';
import { toApiRequest, toOutsideRequest } from '../request.ts';
import { V4, V5 } from './channels.ts';
import { forwardOverSpdy, forwardOverWebSocket } from './port-forward.ts';
import { commandOverSpdy, commandOverWebSocket } from './remote-command.ts';
import { StreamSession } from './session.ts';

/** The WebSocket subprotocol in which `kubectl port-forward` tunnels SPDY. */
const TUNNEL = 'SPDY/3.1+portforward.k8s.io';
const MESSAGE_BYTES_MAX = 4 << 20;
/** How long a client has to read the rest of the output. */
const LINGER_MS = 30_000;

interface Upgrade {
  readonly action: string;
  readonly isWebSocket: boolean;
  readonly protocol: string;
}

/** Handles an HTTP server's `upgrade` event. */
export function upgrade(incoming: IncomingMessage, socket: Duplex, head: Buffer, backend: Backend): void {
  socket.on('error', () => socket.destroy()).unshift(head);
  const caller = backend.identify(incoming);
  if (!caller.allowed) return refuse(socket, failureResponse(403, 'Forbidden', `forbidden: ${caller.why}`));
  const request = toApiRequest(incoming);
  const wanted = negotiate(incoming, request.path);
  if (typeof wanted === 'string') return refuse(socket, failureResponse(400, 'BadRequest', wanted));
  const { certificate } = caller;
  const sent = backend.clients.send(
    { ...toOutsideRequest(request), ...(certificate && { certificate }) },
    (part) => {
      if (socket.writableLength > UNREAD_BYTES_MAX) socket.destroy();
      else if (part.type === 'response') refuse(socket, part.response);
      else if (part.type === 'opened')
        (wanted.isWebSocket ? toWebSocket : toSpdy)(socket, session, wanted, incoming);
      else if (part.type === 'closed') setTimeout(() => socket.destroy(), LINGER_MS).unref();
      else if (part.type !== 'event') session.deliver(part);
    },
  );
  // Some clients repeat `ports` instead of using commas.
  const ports = request.repeatedQuery?.['ports']?.join();
  const session = new StreamSession({ ...request.query, ...(ports && { ports }) }, sent.write);
  socket.once('close', sent.gone);
}

/** Picks a subprotocol that both sides support, or returns an error message. */
function negotiate({ headers }: IncomingMessage, path: string): Upgrade | string {
  const [, action] =
    /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/(exec|attach|portforward)$/.exec(path) ?? [];
  if (!action) return 'only exec, attach and portforward can upgrade a connection';
  const isWebSocket = headers.upgrade?.toLowerCase() === 'websocket';
  const [overWebSocket, overSpdy] =
    action === 'portforward' ? [[TUNNEL, V4], ['portforward.k8s.io']] : [[V5, V4], [V4]];
  const known = isWebSocket ? overWebSocket : overSpdy;
  const offered = String(
    headers[isWebSocket ? 'sec-websocket-protocol' : 'x-stream-protocol-version'] ?? '',
  ).split(/, */);
  const protocol = offered.find((each) => known.includes(each));
  if (protocol) return { action, isWebSocket, protocol };
  return `unable to upgrade: unable to negotiate protocol: client supports [${offered.join(' ')}], server accepts [${known.join(' ')}]`;
}

function toWebSocket(
  socket: Duplex,
  session: StreamSession,
  { action, protocol }: Upgrade,
  incoming: IncomingMessage,
): void {
  const server = new WebSocketServer({
    noServer: true,
    maxPayload: MESSAGE_BYTES_MAX,
  });
  // Set the subprotocol header by hand, because the `ws` library rejects the slash in `TUNNEL`.
  delete incoming.headers['sec-websocket-protocol'];
  server.on('headers', (headers) => headers.push(`Sec-WebSocket-Protocol: ${protocol}`));
  server.handleUpgrade(incoming, socket, Buffer.alloc(0), (webSocket) => {
    webSocket.on('error', () => socket.destroy());
    if (protocol === TUNNEL)
      forwardOverSpdy(
        createWebSocketStream(webSocket).on('error', () => socket.destroy()),
        session,
      );
    else if (action === 'portforward') forwardOverWebSocket(webSocket, session);
    else commandOverWebSocket(webSocket, session, action === 'attach');
  });
}

function toSpdy(socket: Duplex, session: StreamSession, { action, protocol }: Upgrade): void {
  socket.write(
    headOf(101, ['Connection: Upgrade', 'Upgrade: SPDY/3.1', `X-Stream-Protocol-Version: ${protocol}`]),
  );
  if (action === 'portforward') forwardOverSpdy(socket, session);
  else commandOverSpdy(socket, session, action === 'attach');
}

function refuse(socket: Duplex, { status, headers, body }: ApiResponse): void {
  const content = serializeBody(body);
  const length = Buffer.byteLength(content);
  socket.write(
    headOf(status, [
      'Connection: close',
      `Content-Type: ${headers['content-type']}`,
      `Content-Length: ${length}`,
    ]),
  );
  socket.end(content, () => socket.destroy());
}

const headOf = (status: number, headers: readonly string[]): string =>
  [`HTTP/1.1 ${status} ${STATUS_CODES[status]}`, ...headers, '', ''].join('\r\n');
