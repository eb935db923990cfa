import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { apiServer } from './api-server.ts';
import { Client } from './client.ts';
import { kubelet } from './kubelet.ts';
import { scheduler } from './scheduler.ts';
import { Status } from './status.ts';
import { Store } from './store.ts';

const HOST = '127.0.0.1';
const server = apiServer(new Store());

async function answer(
  sent: IncomingMessage,
): Promise<Response> {
  const body = await buffer(sent);
  return server(
    new Request(`http://${HOST}${sent.url}`, {
      method: sent.method ?? 'GET',
      headers: sent.headers as Record<string, string>,
      body: body.length > 0 ? body : null,
    }),
  );
}

const http = createServer(async (sent, reply) => {
  const { status, headers, body } = await answer(sent).catch(
    (error) =>
      new Status('InternalError', `${error}`).toResponse(),
  );
  reply.writeHead(status, [...headers].flat()).flushHeaders();
  // This fails when a client hangs up, which ends its watch.
  await pipeline(body ?? [], reply).catch(() => {});
});

const { PORT = '8080' } = process.env;
http.listen(Number(PORT), HOST, () => {
  const { port } = http.address() as AddressInfo;
  console.log(`Listening at http://${HOST}:${port}`);
});

const api = new Client(`http://${HOST}`, server);
await Promise.all([
  scheduler(api),
  kubelet(api, 'node-1'),
  kubelet(api, 'node-2'),
]);
