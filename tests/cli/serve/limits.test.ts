/** Tests `one-pod serve` with oversized bodies, slow clients and random requests. */
// @module-tag slow
import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { anyRequest } from '@one-pod/simulator/internal/tests/apiserver/any-request.ts';
import type { Client } from '@one-pod/simulator/internal/tests/interop/client.ts';
import { scaleForSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ApiRequest } from '#engine';
import { almostValidRequest } from './almost-valid-requests.ts';
import { API_SERVER_ONLY, CONFIG_MAPS, LONG_TIMEOUT, PODS, startTestServer, untilPhase } from './served.ts';

const REQUESTS = scaleForSoak(500);
const AT_ONCE = 50;
const nginx = { metadata: { name: 'nginx' }, spec: { containers: [{ name: 'nginx', image: 'nginx' }] } };

const closed = (socket: Duplex): Promise<unknown> =>
  new Promise((resolve) => socket.resume().once('close', resolve));

test('a body of more than 3 MiB is rejected before it has all arrived', async () => {
  const { admin } = await startTestServer([API_SERVER_ONLY]);
  const body = Buffer.alloc(4 << 20, ' ');
  expect((await admin.send('POST', CONFIG_MAPS, body)).object).toMatchObject({ code: 413 });
  const socket = admin.socket();
  socket.write(
    `POST ${CONFIG_MAPS} HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9000000000\r\n\r\n${body}`,
  );
  expect(String(await once(socket, 'data'))).toMatch(/^HTTP\/1.1 413 /);
});

test('slow clients are disconnected, but a quiet watch stays open', async () => {
  const { admin } = await startTestServer([API_SERVER_ONLY], { headersMs: 1_000, requestMs: 1_000 });
  const { stream } = await admin.open('GET', `${PODS}?watch=True`);
  const beginnings = [
    '',
    'GET /api HTTP/1.1\r\n',
    `POST ${PODS} HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n{`,
  ];
  await Promise.all(
    beginnings.map((text) => {
      const socket = admin.socket();
      socket.write(text);
      return closed(socket);
    }),
  );
  await admin.send('POST', PODS, nginx);
  expect(String(await once(stream, 'data'))).toContain('"type":"ADDED"');
});

test('a watcher that stops reading is disconnected', async () => {
  const { admin } = await startTestServer([API_SERVER_ONLY], { headersMs: 1_000, requestMs: 1_000 });
  const { stream } = await admin.open('GET', `${CONFIG_MAPS}?watch=true`);
  // Let the watch idle past the time limit before the events begin.
  await sleep(1_100);
  const large = { metadata: { generateName: 'a' }, data: { a: 'x'.repeat(100_000) } };
  const isClosedAfterWrite = async (): Promise<boolean> => {
    await admin.send('POST', CONFIG_MAPS, large);
    return stream.closed;
  };
  await expect.poll(isClosedAfterWrite, { ...LONG_TIMEOUT, interval: 200 }).toBe(true);
});

test('a Warning header can contain non-Latin text', async () => {
  const { admin } = await startTestServer([API_SERVER_ONLY]);
  const { headers } = await admin.send('POST', CONFIG_MAPS, { metadata: { name: 'a' }, 名前: 1 });
  expect(Buffer.from(headers.warning ?? '', 'latin1').toString()).toContain('名前');
});

/** Filters out requests that delete all roles or bindings, which would lock the controllers out. */
const keepsRoles = ({ method, path }: ApiRequest): boolean =>
  method !== 'DELETE' || !/role(?:binding)?s\/*$/.test(path);

/** Sends a request. Reports it if the server panics, or returns an error that isn't a Status. */
async function checkResponse(
  client: Client,
  { method, path, query, headers, ...content }: ApiRequest,
): Promise<string[]> {
  const url = `${path || '/'}?${new URLSearchParams(query)}`;
  const body = content.bodyBytes ?? content.bodyText ?? content.body;
  const { status, bytes, object } = await client.send(method, url, body, headers);
  const isWrong = bytes.includes('to panic') || (status >= 400 && (object.kind ?? 'Status') !== 'Status');
  return isWrong ? [`${method} ${url} ${JSON.stringify([headers, body])}: ${status} ${bytes}`] : [];
}

test(`the server answers ${REQUESTS} random requests without a panic`, { timeout: 3_600_000 }, async () => {
  const { admin } = await startTestServer();
  const faults: string[] = [];
  for (let seed = 0; seed < REQUESTS / AT_ONCE; seed++) {
    await admin.send('POST', PODS, nginx);
    const requests = await fc.sample(fc.oneof(anyRequest, almostValidRequest).filter(keepsRoles), {
      seed,
      numRuns: AT_ONCE,
    });
    faults.push(...(await Promise.all(requests.map((request) => checkResponse(admin, request)))).flat());
  }
  expect(faults).toEqual([]);
  expect((await admin.send('POST', '/api/v1/namespaces', { metadata: { name: 'afterward' } })).status).toBe(
    201,
  );
});

test('the server survives random bytes, also on upgraded connections', async () => {
  const { admin } = await startTestServer();
  await admin.send('POST', PODS, nginx);
  await untilPhase(admin, 'nginx', 'Running');
  const protocols = 'v4.channel.k8s.io, portforward.k8s.io';
  const headers = {
    'x-stream-protocol-version': protocols,
    'sec-websocket-protocol': protocols,
    'sec-websocket-version': '13',
    'sec-websocket-key': btoa('sixteen letters!'),
  };
  const inputs = fc.tuple(
    fc.constantFrom('exec?command=sh&stdin=1&stdout=1&tty=1', 'attach?stdout=1', 'portforward?ports=80,x'),
    fc.constantFrom('websocket', 'SPDY/3.1', ''),
    // The beginning of a SPDY stream, and of a WebSocket message.
    fc.constantFrom('', '8003000100000010', '82900000000000'),
    fc.uint8Array({ minLength: 15, maxLength: 200 }),
  );
  for (const [action, upgrade, beginning, bytes] of await fc.sample(inputs, {
    seed: 1,
    numRuns: Math.max(30, REQUESTS / 100),
  })) {
    const socket = upgrade
      ? admin.upgrade('GET', `${PODS}/nginx/${action}`, { ...headers, upgrade })
      : admin.socket();
    if (upgrade) expect(String(await once(socket, 'data'))).toMatch(/^HTTP\/1.1 101 /);
    await closed(socket.end(Buffer.concat([Buffer.from(beginning, 'hex'), bytes])));
  }
  expect((await admin.send('GET', `${PODS}/nginx/log`)).status).toBe(200);
});
