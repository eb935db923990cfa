/** A local HTTP server for tests, which records the requests that a simulated cluster sends to it. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

export interface ReceivedRequest {
  readonly path: string;
  readonly headers: IncomingMessage['headers'];
  // biome-ignore lint/suspicious/noExplicitAny: any JSON
  readonly body: any;
}

/**
 * Starts a server, runs `body` with its URL, and stops it. The result of `answer` is sent as JSON. To write
 * the response itself, `answer` returns undefined.
 */
export async function withServer(
  answer: (asked: ReceivedRequest, response: ServerResponse) => unknown,
  body: (url: string, asked: readonly ReceivedRequest[]) => Promise<void>,
): Promise<void> {
  const all: ReceivedRequest[] = [];
  const server = createServer(async (request, response) => {
    const { url = '', headers } = request;
    const asked = { path: url, headers, body: JSON.parse(await text(request)) };
    all.push(asked);
    const value = await answer(asked, response);
    if (value !== undefined) response.end(JSON.stringify(value));
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  try {
    await body(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, all);
  } finally {
    server.closeAllConnections();
    server.close();
  }
}
