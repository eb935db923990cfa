import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream/promises';
import type { Server } from './api-server.ts';
import { Status } from './status.ts';

export const HOST = '127.0.0.1';
const BODY_MAX = 1_000_000;

/** Gives the API server a port, and returns its number. */
export async function listen(
  server: Server,
  port: number,
): Promise<number> {
  const http = createServer(async (sent, reply) => {
    const { status, headers, body } = await requestOf(sent)
      .then(server)
      .catch(refusalOf);
    reply.writeHead(status, [...headers].flat()).flushHeaders();
    // This fails when a client hangs up, which ends its watch.
    await pipeline(body ?? [], reply).catch(() => {});
  });
  await once(http.listen(port, HOST), 'listening');
  return (http.address() as AddressInfo).port;
}

async function requestOf(sent: IncomingMessage) {
  // Any web page can make your browser call 127.0.0.1. The
  // browser then adds an Origin, or names the page's own Host.
  const { origin, host = '' } = sent.headers;
  const port = sent.socket.localPort;
  const own = [`${HOST}:${port}`, `localhost:${port}`];
  if (origin !== undefined || !own.includes(host))
    throw new Status('Forbidden', "web pages can't call this");

  let body = '';
  for await (const text of sent.setEncoding('utf8'))
    if (body.length <= BODY_MAX) body += text;
  if (body.length > BODY_MAX)
    throw new Status('BadRequest', 'the body is over 1 MB');
  return new Request(`http://${HOST}${sent.url}`, {
    method: sent.method ?? 'GET',
    headers: sent.headers as Record<string, string>,
    body: body || null,
  });
}

function refusalOf(error: unknown): Response {
  if (error instanceof Status) return error.toResponse();
  console.error('API server:', error);
  return new Status('InternalError', `${error}`).toResponse();
}
