/**
 * Tests how the scheduler extender authenticates, against a local HTTPS server that echoes the credentials.
 */
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer as createProxy } from 'node:http';
import { createServer } from 'node:https';
import { type AddressInfo, connect as connectSocket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json, text } from 'node:stream/consumers';
import type { TLSSocket } from 'node:tls';
import {
  createAuthority,
  issueClientCertificate,
  issueServerCertificate,
} from '@one-pod/simulator/internal/node/certificates.ts';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { type Connection, connect } from '../../src/cli/extender/connection.ts';
import { ensureSingleKubeconfig, loadCurrentContext } from '../../src/cli/extender/kubeconfig.ts';
import { proxyFor } from '../../src/cli/extender/proxy.ts';

const folder = mkdtempSync(join(tmpdir(), 'one-pod-kubeconfig-'));
const authority = await createAuthority();
const idToken = (exp: number): string =>
  `e30.${Buffer.from(JSON.stringify({ exp })).toString('base64url')}.x`;
const FRESH = idToken(4e9);
const tls = {
  ...(await issueServerCertificate(authority, ['127.0.0.1', 'cluster.test'])),
  ca: authority.cert,
};
const server = createServer(
  { ...tls, requestCert: true, rejectUnauthorized: false },
  async (request, response) => {
    const send = (body: object) => response.end(JSON.stringify(body));
    if (request.url?.includes('.well-known')) return send({ token_endpoint: `${url}/token` });
    if (request.url === '/token')
      return send(
        (await text(request)).includes('refresh_token=once')
          ? { id_token: FRESH, refresh_token: 'next' }
          : {},
      );
    return send({
      ...request.headersDistinct,
      name: (request.socket as TLSSocket).getPeerCertificate().subject?.CN,
    });
  },
);
await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
const { port } = server.address() as AddressInfo;
const url = `https://127.0.0.1:${port}`;
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

function writeTempFile(name: string, content: string | object): string {
  writeFileSync(join(folder, name), typeof content === 'string' ? content : JSON.stringify(content), {
    mode: 0o700,
  });
  return join(folder, name);
}
const ca = writeTempFile('ca.crt', authority.cert);
const context = (address = url) => ({
  'current-context': 'a',
  contexts: [{ name: 'a', context: { cluster: 'a', user: 'a' } }],
  clusters: [{ name: 'a', cluster: { server: address, 'certificate-authority': 'ca.crt' } }],
});
const connectAs = (user: object, address?: string): Connection =>
  connect([writeTempFile('config', { ...context(address), users: [{ name: 'a', user }] })]);
const fetchEcho = async (connection: Connection) => json(await connection.get('/api', {}));

test('a token file is read for each request, and groups are impersonated', async () => {
  const connection = connectAs({ tokenFile: 'token', as: 'jane', 'as-groups': ['dev', 'ops'] });
  for (const token of ['one', 'two']) {
    writeTempFile('token', `${token}\r\n`);
    expect(await fetchEcho(connection)).toMatchObject({
      authorization: [`Bearer ${token}`],
      'impersonate-user': ['jane'],
      'impersonate-group': ['dev', 'ops'],
    });
  }
});

test.skipIf(process.platform === 'win32')(
  'a credential plugin next to the kubeconfig renews a certificate',
  async () => {
    writeTempFile(
      'login',
      '#!/bin/sh\ncd "$(dirname "$0")"; echo "$KUBERNETES_EXEC_INFO" > info; cat credential',
    );
    const apiVersion = 'client.authentication.k8s.io/v1';
    const connection = connectAs({ exec: { apiVersion, command: './login', interactiveMode: 'Never' } });
    for (const name of ['first', 'second']) {
      const { cert, key } = await issueClientCertificate(authority, name, []);
      writeTempFile('credential', {
        status: {
          clientCertificateData: cert,
          clientKeyData: key,
          expirationTimestamp: '2020-01-01T00:00:00Z',
        },
      });
      expect(await fetchEcho(connection)).toMatchObject({ name });
    }
    expect(JSON.parse(readFileSync(join(folder, 'info'), 'utf8'))).toEqual({
      kind: 'ExecCredential',
      apiVersion,
      spec: { interactive: false },
    });
  },
);

test('an expired OIDC token is refreshed and saved', async () => {
  const config = {
    'idp-issuer-url': url,
    'idp-certificate-authority': ca,
    'client-id': 'cli',
    'id-token': idToken(1),
    'refresh-token': 'once',
  };
  expect(await fetchEcho(connectAs({ 'auth-provider': { name: 'oidc', config } }))).toMatchObject({
    authorization: [`Bearer ${FRESH}`],
  });
  expect(loadCurrentContext([join(folder, 'config')]).user['auth-provider']?.config).toEqual({
    ...config,
    'id-token': FRESH,
    'refresh-token': 'next',
  });
});

test('requests go through HTTPS_PROXY', async () => {
  const proxy = createProxy().on('connect', (_request, socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    socket.pipe(connectSocket(port, '127.0.0.1')).pipe(socket);
  });
  await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve));
  vi.stubEnv('HTTPS_PROXY', `127.0.0.1:${(proxy.address() as AddressInfo).port}`).stubEnv(
    'NO_PROXY',
    'other.test',
  );
  onTestFinished(() => void [vi.unstubAllEnvs(), proxy.close()]);
  expect(await fetchEcho(connectAs({ token: 'a' }, 'https://cluster.test'))).toMatchObject({
    host: ['cluster.test'],
  });
});

test.each([
  ['https://api.example.org', 'example.org', false],
  ['https://example.org', '.example.org', true],
  ['https://example.org:6443', 'example.org:443', true],
  ['https://10.1.2.3', 'a, 10.0.0.0/8', false],
  ['https://[::1]:6443', '', false],
])('proxyFor decides whether to proxy %s with NO_PROXY=%s', (address, NO_PROXY, isProxied) => {
  expect(proxyFor(address, { HTTPS_PROXY: 'http://proxy', NO_PROXY })).toBe(
    isProxied ? 'http://proxy' : undefined,
  );
});

test('the merged kubeconfig quotes a string that YAML 1.1 would read as a boolean', () => {
  const user = { exec: { command: 'login', env: [{ name: 'COLOR', value: 'off' }] } };
  const merged =
    ensureSingleKubeconfig([
      writeTempFile('context', context()),
      writeTempFile('users', { users: [{ name: 'a', user }] }),
    ]) ?? '';
  onTestFinished(() => rmSync(join(merged, '..'), { recursive: true }));
  expect(parse(readFileSync(merged, 'utf8'), { version: '1.1' }).users[0].user).toEqual(user);
});

test('ensureSingleKubeconfig merges files only if no single file has the whole context', () => {
  const users = { users: [{ name: 'a', user: { tokenFile: 'token' } }] };
  const whole = writeTempFile('whole', { ...context(), ...users });
  expect(ensureSingleKubeconfig([writeTempFile('empty', ''), whole])).toBe(whole);
  const merged =
    ensureSingleKubeconfig([writeTempFile('context', context()), writeTempFile('users', users)]) ?? '';
  onTestFinished(() => rmSync(join(merged, '..'), { recursive: true }));
  expect(loadCurrentContext([merged])).toMatchObject({
    cluster: { 'certificate-authority': ca },
    user: { tokenFile: join(folder, 'token') },
  });
  if (process.platform !== 'win32') expect(statSync(merged).mode & 0o077).toBe(0);
});
