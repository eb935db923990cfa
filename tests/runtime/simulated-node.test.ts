/** The sandbox's HTTP server, compared with the real one in Node.js. */
import { once } from 'node:events';
import http, { type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { sendByNode } from '@one-pod/simulator/sim/node-http.ts';
import { expect, onTestFinished, test } from 'vitest';
import type { Host } from '#engine';
import { json } from '../../src/runtime/sandbox/node/consumers.ts';
import { linkWithNode } from '../../src/runtime/sandbox/node/link-with-node.ts';
import { simulateNode } from '../../src/runtime/sandbox/node/simulated-node.ts';

const body = '{"name":"café"}';

function newRun() {
  const [host, scope] = [{} as Host, new EventTarget()];
  const modules = simulateNode(host, scope);
  const send = async (url: string, timeoutMs = 60_000) => host.send?.({ url, body, timeoutMs });
  return { http: modules.http as typeof http, once: modules.events.once as typeof once, send, scope };
}

test.each(
  Object.entries<RequestListener>({
    'reads JSON': async (request, response) => response.end(JSON.stringify(await json(request))),
    async 'listens for data late'(request, response) {
      await new Promise(setImmediate);
      let text = '';
      request.on('data', (chunk) => (text += chunk)).on('end', () => response.end(text));
    },
    'reads the head': ({ method, url, headers }, response) =>
      response.end(JSON.stringify([method, url, Object.entries(headers).sort()])),
    'splits a character'(_, response) {
      response.writeHead(403, { a: 'b' }).write(Uint8Array.of(0xc3));
      response.end(Uint8Array.of(0xa9));
    },
    'sets its status too late'(_, response) {
      response.write('a');
      response.statusCode = 500;
      response.end(() => {});
    },
    'has no content': (_, response) => response.writeHead(204).end('a'),
    'promises too few bytes': (_, response) =>
      response.writeHead(200, { 'Content-Length': body.length }).end(body),
    'promises too many bytes': (_, response) => response.setHeader('Content-Length', 99).end(body),
    'counts its bytes': (_, response) => response.writeHead(200, 'OK', ['Content-Length', '2']).end('é'),
    'waits until it can read'(request, response) {
      let text = '';
      request.on('readable', () => {
        for (let chunk = request.read(); chunk !== null; chunk = request.read()) text += chunk;
      });
      request.on('end', () => response.end(text));
    },
    'makes mistakes in the head'(_, response) {
      const errors: string[] = [];
      for (const mistake of [
        () => response.writeHead(42),
        () => response.setHeader('a', undefined as never),
        () => response.setHeader('a b', 'c'),
        () => response.setHeader('a', '\n'),
        () => response.writeHead(200, { a: undefined }),
      ])
        try {
          mistake();
        } catch (error) {
          errors.push((error as Error).message);
        }
      response.end(errors.join());
    },
    'hangs up': (_, response) => response.destroy(),
  }),
)('a simulated HTTP handler that %s gives the same response as in Node.js', async (_, handler) => {
  const real = http.createServer(handler).listen(0, '127.0.0.1');
  onTestFinished(() => void real.close());
  await once(real, 'listening');
  const { port } = real.address() as AddressInfo;
  const url = `http://127.0.0.1:${port}/a?timeout=10s`;
  const run = newRun();
  run.http.createServer(handler).listen({ port });
  expect(await run.send(url)).toEqual(await sendByNode({ url, body, timeoutMs: 60_000 }));
});

test('an unanswered request times out, and an uncaught error closes its connection', async () => {
  const { http, send, scope } = newRun();
  http.createServer(() => {}).listen(80);
  expect(await send('http://localhost', 1)).toEqual({ failure: 'timeout' });
  const answer = send('http://localhost');
  scope.dispatchEvent(new Event('unhandledrejection'));
  expect(await answer).toEqual({ failure: 'closed' });
});

test('a simulated server holds its port until it closes, and other runs can’t reach it', async () => {
  const { http, once, send } = newRun();
  const server = http.createServer().listen(9443);
  await expect(once(http.createServer().listen(9443), 'listening')).rejects.toThrow('EADDRINUSE');
  expect(await newRun().send('http://localhost:9443')).toEqual({ failure: 'refused' });
  await once(server.close(), 'close');
  expect(await send('http://localhost:9443')).toEqual({ failure: 'refused' });
});

test('using an unsupported Node.js feature gives an error that names it', async () => {
  const { http, send } = newRun();
  const link = (text: string) =>
    linkWithNode({ files: { 'a.ts': text }, entry: 'a.ts' }, { values: [], types: [] }, async () => '');
  await expect(link("import 'node:crypto';")).rejects.toThrow("doesn't have 'node:crypto'");
  await expect(link("import { createServer as a, /* b */ type Server, get } from 'http';")).rejects.toThrow(
    "doesn't have `get` from 'http'",
  );
  await expect(send('https://localhost')).rejects.toThrow("doesn't have TLS");
  expect(() => http.request).toThrow("doesn't have `http.request`");
});
