import { X509Certificate } from 'node:crypto';
import dns from 'node:dns';
import { once } from 'node:events';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { connect as connectHttp2 } from 'node:http2';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import {
  createAuthority,
  issueClientCertificate,
  issueServerCertificate,
  LOOPBACK_NAMES,
  loadOrCreateAuthority,
} from '@one-pod/simulator/internal/node/certificates.ts';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type RequestError, readBody } from '../../src/cli/server/body.ts';
import { type Handler, type ListenOptions, listen } from '../../src/cli/server/listen.ts';
import { runService, type Service } from '../../src/cli/service/service.ts';

const authority = await createAuthority();
const tls = await issueServerCertificate(authority, LOOPBACK_NAMES);
const ca = authority.cert;
const limits = { headersMs: 300, requestMs: 400, idleMs: 300 };

const echo: Handler = (request, response) =>
  readBody(request, 10).then(
    (body) => void response.end(body),
    ({ status }: RequestError) => void Object.assign(response, { statusCode: status }).end(),
  );

async function start(options: Partial<ListenOptions>, handler = echo) {
  const listener = await listen({ port: 0, ...options }, handler);
  onTestFinished(() => listener.close());
  return listener;
}

const closed = (socket: Socket) =>
  new Promise((resolve) =>
    socket
      .on('error', () => {})
      .on('close', resolve)
      .resume(),
  );

test('a server listens on loopback, and needs TLS for any other address', async () => {
  expect((await start({})).server.address()).toMatchObject({ address: '127.0.0.1' });
  await expect(start({ host: '0.0.0.0' })).rejects.toThrow('needs TLS');
});

test('a webhook whose --host only the cluster can resolve suggests --url', async () => {
  const failure = Object.assign(new Error('not found'), { code: 'ENOTFOUND', syscall: 'getaddrinfo' });
  const lookup = vi.spyOn(dns, 'lookup').mockImplementation((...args: unknown[]) => {
    process.nextTick(args.at(-1) as (error: Error) => void, failure);
  });
  onTestFinished(() => lookup.mockRestore());
  const service: Service = {
    name: 'webhook',
    address: { host: 'laptop.invalid', port: 9443, url: undefined, tls: { ca, keyPair: async () => tls } },
    routes: new Map(),
    bodyBytesMax: 0,
    isReady: async () => true,
    failed: new Promise(() => {}),
    instructions: () => '',
  };
  await expect(runService(service)).rejects.toThrow('--host 0.0.0.0 --url https://laptop.invalid:9443');
  expect(lookup).toHaveBeenCalledOnce();
});

test('a port that is taken gets a clear error', async () => {
  const { port } = await start({});
  await expect(start({ port })).rejects.toThrow(`Port ${port} is already in use`);
});

test('a server and a client trust each other through the CA, over HTTP/2', async () => {
  const { url } = await start({ tls: { ...tls, ca, requestCert: true } }, (request, response) => {
    response.end(JSON.stringify((request.socket as TLSSocket).getPeerCertificate().subject));
  });
  const session = connectHttp2(url, {
    ca,
    ...(await issueClientCertificate(authority, 'jo', ['a', 'system:b'])),
  });
  expect(JSON.parse(await text(session.request()))).toEqual({ CN: 'jo', O: ['a', 'system:b'] });
  session.destroy();
  expect(new X509Certificate(tls.cert).checkIP('::1')).toBe('::1');
});

test('loadOrCreateAuthority reuses the saved CA, and only the owner can read its key', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-ca-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  expect(await loadOrCreateAuthority(folder)).toEqual(await loadOrCreateAuthority(folder));
  // Windows has no POSIX file modes.
  if (process.platform !== 'win32') expect(statSync(join(folder, 'ca.key')).mode & 0o077).toBe(0);
});

test('a body over the limit gets 413, with or without a Content-Length', async () => {
  const { url } = await start({});
  const post = async (body: BodyInit) =>
    (await fetch(url, { method: 'POST', body, duplex: 'half' } as RequestInit)).status;
  expect(await post('x'.repeat(10))).toBe(200);
  expect(await post('x'.repeat(11))).toBe(413);
  expect(await post(new Blob(['x'.repeat(11)]).stream())).toBe(413);
});

test('slow clients are disconnected at every stage', { tags: ['slow'] }, async () => {
  const [plain, secure] = [await start({ limits }), await start({ limits, tls })];
  const host = '127.0.0.1';
  const stalls = [
    '',
    'POST / HTTP/1.1\r\nHo',
    'POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nx',
    'GET / HTTP/1.1\r\nHost: a\r\n\r\n',
  ];
  const sockets = [
    connect(secure.port, host),
    connectTls({ host, port: secure.port, ca, ALPNProtocols: ['h2'] }),
  ];
  for (const sent of stalls)
    for (const socket of [connect(plain.port, host), connectTls({ host, port: secure.port, ca })]) {
      socket.write(sent);
      sockets.push(socket);
    }
  const session = connectHttp2(secure.url, { ca }).on('error', () => {});
  session
    .request({ ':method': 'POST' })
    .on('error', () => {})
    .resume()
    .write('x');
  await Promise.all([...sockets.map(closed), new Promise((resolve) => session.on('close', resolve))]);
  expect(sockets.filter((socket) => !socket.destroyed)).toEqual([]);
});

test('a client that stops reading is disconnected, but a quiet response stays open', async () => {
  let dropped: Promise<unknown> | undefined;
  const { port, url, server } = await start({ limits }, async (request, response) => {
    if (request.url === '/quiet') return void setTimeout(() => response.end('done'), 2 * limits.requestMs);
    dropped = once(response, 'close');
    response.end(Buffer.alloc(30_000_000));
  });
  const socket = connect(port, '127.0.0.1').on('error', () => {});
  socket.write('GET / HTTP/1.1\r\nHost: a\r\n\r\n');
  await once(server, 'request');
  expect(await (await fetch(`${url}/quiet`)).text()).toBe('done');
  await dropped;
  socket.destroy();
});
