/** Servers for tests of the runtimes, each on a free port of loopback. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { bundleScript } from '../../../../src/generator/bundles/build-engine.ts';
import { type Bridge, type BrokenFeature, createBridge } from './bridge.ts';

export interface TestServer {
  origin: string;
  close(): Promise<void>;
}

const types: Record<string, string> = {
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.html': 'text/html',
};

/** The headers for cross-origin isolation, which a WebContainer needs and the sandbox doesn't. */
export const isolationHeaders = {
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-embedder-policy': 'require-corp',
};

/** Serves a blank page that runs `script`, and the files in `folder`. */
export function servePage(options: {
  script: string;
  folder: string;
  headers?: Record<string, string>;
}): Promise<TestServer> {
  const page =
    '<!doctype html><html lang="en"><title>Runtime test</title><script type="module" src="/page.js"></script>';
  return listen(async (request, response) => {
    const path = new URL(request.url ?? '/', 'http://localhost').pathname;
    const [type, body] =
      path === '/'
        ? ['.html', page]
        : path === '/page.js'
          ? ['.js', options.script]
          : [extname(path), await readFile(join(options.folder, path)).catch(() => undefined)];
    if (body === undefined) response.writeHead(404).end();
    else
      response.writeHead(200, { 'content-type': types[type] ?? 'text/plain', ...options.headers }).end(body);
  });
}

export interface StandInOptions {
  /** The API key that clients must send. By default, no key is needed. */
  readonly key?: string;
  /** The feature to break in the containers. */
  readonly lacks?: BrokenFeature | undefined;
}

export interface StandIn extends TestServer {
  /** Emits an internal error in every container. */
  fail(message: string): void;
  readonly spawned: Bridge['spawned'];
}

/** Stands in for WebContainer's server: give its origin to the client as WEBCONTAINER_API_IFRAME_URL. */
export async function serveStandIn({ key, lacks }: StandInOptions = {}): Promise<StandIn> {
  const token = crypto.randomUUID();
  const bridge = createBridge(token, lacks);
  const entry = join(import.meta.dirname, 'headless.ts');
  const define = { BRIDGE_TOKEN: JSON.stringify(token) };
  const script = await bundleScript(entry, { format: 'esm', define });
  const headers = {
    'content-type': 'text/html',
    'cross-origin-embedder-policy': 'require-corp',
    'cross-origin-resource-policy': 'cross-origin',
  };
  const server = await listen(async (request, response) => {
    if (await bridge.handle(request, response)) return;
    const { pathname, searchParams } = new URL(request.url ?? '/', 'http://localhost');
    // The real service rejects a key with a plain 404, and no explanation.
    const isRefused = key !== undefined && searchParams.get('client_id') !== key;
    if (pathname !== '/headless' || isRefused) response.writeHead(404).end();
    else
      response
        .writeHead(200, headers)
        .end(`<!doctype html><title>Stand-in</title><script type="module">${script}</script>`);
  });
  return {
    origin: server.origin,
    fail: bridge.fail,
    spawned: bridge.spawned,
    async close() {
      await bridge.close();
      await server.close();
    },
  };
}

/** Starts a server that logs every HTTP request and UDP datagram in `hits`. It allows any origin. */
export async function serveListener(): Promise<TestServer & { hits: string[] }> {
  const hits: string[] = [];
  const server = await listen((request, response) => {
    hits.push(`${request.method} ${request.url}`);
    response
      .writeHead(200, { 'access-control-allow-origin': '*', 'content-type': 'text/javascript' })
      .end('export {}');
  }, hits);
  // WebRTC and WebTransport send datagrams to the same port.
  const datagrams = createSocket('udp4', () => hits.push('a datagram'));
  datagrams.bind(Number(new URL(server.origin).port), '127.0.0.1');
  await once(datagrams, 'listening');
  return {
    ...server,
    hits,
    async close() {
      datagrams.close();
      await server.close();
    },
  };
}

/** Starts a server that accepts requests and never responds. */
export const serveSilence = (): Promise<TestServer> => listen(() => {});

async function listen(
  handle: (request: IncomingMessage, response: ServerResponse) => void,
  connections?: string[],
): Promise<TestServer> {
  const server = createServer(handle);
  // Log WebSocket upgrades separately, because they bypass the request handler.
  server.on('upgrade', (request, socket) => {
    connections?.push(`upgrade ${request.url}`);
    socket.destroy();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    origin: `http://localhost:${(server.address() as AddressInfo).port}`,
    async close() {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
