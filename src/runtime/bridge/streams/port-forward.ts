/**
 * Serves port-forward over SPDY or a WebSocket. A connection's bytes are parsed into HTTP requests or lines
 * of text, which is what simulated programs accept. Source: k8s.io/cri-streaming/pkg/streaming/portforward.
 */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createInterface } from 'node:readline';
import { Duplex } from 'node:stream';
import type { PortCall, PortReply } from '@one-pod/simulator/internal/wire/http/outside-streams.ts';
import type { WebSocket } from 'ws';
import { readBody, toApiRequest } from '../request.ts';
import { messageOn } from './channels.ts';
import type { StreamSession } from './session.ts';
import { acceptSpdy } from './spdy.ts';

type Call = (call: PortCall) => Promise<PortReply>;

/**
 * Serves port-forward for kubectl, which opens an error stream and then a data stream for each connection.
 */
export function forwardOverSpdy(socket: Duplex, session: StreamSession): void {
  const call = createPortCaller(session);
  const errorStreams = new Map<string | undefined, Duplex>();
  acceptSpdy(socket, (stream, headers) => {
    const id = headers.get('requestid');
    if (headers.get('streamtype') === 'error') {
      errorStreams.set(
        id,
        stream.resume().once('close', () => errorStreams.delete(id)),
      );
      return;
    }
    const errors = errorStreams.get(id);
    for (const event of ['finish', 'close']) stream.once(event, () => errors?.end());
    void forward(stream, Number(headers.get('port')), call, (error) => errors?.write(error));
  });
}

/**
 * Serves port-forward for the JavaScript and Python clients. Each port gets one connection, with a data and
 * an error channel.
 */
export function forwardOverWebSocket(socket: WebSocket, session: StreamSession): void {
  const call = createPortCaller(session);
  const send = (channel: number, bytes: Buffer): void => socket.send(messageOn(channel, bytes));
  const ports = session.query['ports']?.split(',', 127).map(Number) ?? [];
  const streams: Duplex[] = ports.map((port, index) => {
    for (const channel of [2 * index, 2 * index + 1]) send(channel, Buffer.of(port & 255, port >> 8));
    const stream = new Duplex({
      read() {},
      write(bytes: Buffer, _encoding, done) {
        send(2 * index, bytes);
        done();
      },
    });
    stream.on('error', () => socket.terminate());
    stream.once('finish', () => streams.every((each) => each.writableEnded) && socket.close(1000));
    socket.once('close', () => stream.destroy());
    void forward(stream, port, call, (error) => send(2 * index + 1, Buffer.from(error)));
    return stream;
  });
  socket.on('message', (message: Buffer) => streams[(message[0] ?? 0) / 2]?.push(message.subarray(1)));
}

function createPortCaller(session: StreamSession): Call {
  const waiting = new Map<number, (reply: PortReply) => void>();
  let calls = 0;
  session.listen((output) => {
    if (output.type !== 'port-reply') return;
    waiting.get(output.id)?.(output.reply);
    waiting.delete(output.id);
  });
  return (call) =>
    new Promise((resolve) => {
      waiting.set(++calls, resolve);
      session.write({ type: 'port-call', id: calls, call });
    });
}

async function forward(
  stream: Duplex,
  port: number,
  call: Call,
  fail: (error: string) => void,
): Promise<void> {
  const { error, speaksHttp } = await call({ port });
  if (speaksHttp) {
    const server = createServer((incoming, outgoing) =>
      forwardRequest(incoming, outgoing, port, call).catch(() => stream.destroy()),
    );
    // A client may close its side before the response is there.
    Object.assign(server, { httpAllowHalfOpen: true }).emit('connection', stream);
    return;
  }
  if (error) fail(error);
  else await forwardLines(stream, port, call).catch(() => stream.destroy());
  stream.resume().end();
}

async function forwardRequest(
  incoming: IncomingMessage,
  outgoing: ServerResponse,
  port: number,
  call: Call,
): Promise<void> {
  const { method, headers = {} } = toApiRequest(incoming);
  const body = String((await readBody(incoming)) ?? '');
  const { response } = await call({ port, request: { method, path: incoming.url ?? '/', headers, body } });
  if (!response) return void outgoing.destroy();
  for (const [name, value] of Object.entries(response.headers))
    if (name.toLowerCase() !== 'connection') outgoing.setHeader(name, value);
  if (method !== 'HEAD') outgoing.setHeader('Content-Length', Buffer.byteLength(response.body));
  outgoing.writeHead(response.status).end(response.body);
}

async function forwardLines(stream: Duplex, port: number, call: Call): Promise<void> {
  for await (const line of createInterface({ input: stream }))
    stream.write((await call({ port, line })).text ?? '');
}
