/** Tests authentication, authorization and TLS in `one-pod serve`. */
import 'reflect-metadata';
import { KeyObject } from 'node:crypto';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { json, text } from 'node:stream/consumers';
import type { CertificateSigningRequest } from '@one-pod/simulator/api/generated/certificates-v1.ts';
import {
  createAuthority,
  issueClientCertificate,
  issueServerCertificate,
  LOOPBACK_NAMES,
} from '@one-pod/simulator/internal/node/certificates.ts';
import { kubeconfigText } from '@one-pod/simulator/internal/node/kubeconfig-text.ts';
import { Client } from '@one-pod/simulator/internal/tests/interop/client.ts';
import { Pkcs10CertificateRequestGenerator } from '@peculiar/x509';
import { expect, onTestFinished, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { writeKubeconfig } from '../../../src/cli/serve/kubeconfig.ts';
import { parseOptions } from '../../../src/cli/serve/options.ts';
import { listen } from '../../../src/cli/server/listen.ts';
import {
  API_SERVER_ONLY,
  CONFIG_MAPS,
  LONG_TIMEOUT,
  PODS,
  startTestServer,
  temporaryFolder,
} from './served.ts';

const refusalOf = async (client: Client, token?: string): Promise<string> =>
  (
    await client.send<{ message: string }>(
      'GET',
      PODS,
      undefined,
      token ? { authorization: `Bearer ${token}` } : {},
    )
  ).object.message;

test('the server listens on loopback with TLS, uses the system clock, and stores secrets in private files', async () => {
  const { url, folder, admin } = await startTestServer([API_SERVER_ONLY]);
  expect(url).toMatch(/^https:\/\/127\.0\.0\.1:/);
  const before = Date.now();
  const { object } = await admin.send('POST', CONFIG_MAPS, { metadata: { name: 'a' } });
  const created = Date.parse(object.metadata.creationTimestamp ?? '');
  expect(created).toBeGreaterThan(before - 1_100);
  expect(created).toBeLessThan(Date.now() + 100);
  // Windows has no POSIX file modes.
  if (process.platform !== 'win32')
    for (const file of ['one-pod.kubeconfig', 'cluster.journal'])
      expect(statSync(join(folder, file)).mode & 0o077).toBe(0);
});

test('the server only accepts certificates from its own CA, and tokens from its token file', async () => {
  const tokens = join(temporaryFolder(), 'tokens.csv');
  writeFileSync(tokens, '\ufeffsecret,joe,1,"dev,ops"\r\n', 'utf16le');
  const server = await startTestServer([API_SERVER_ONLY, `--token-auth-file=${tokens}`]);
  const anonymous = await Client.of(server, '');
  expect(await refusalOf(anonymous)).toContain('User "system:anonymous" cannot list');
  expect(await refusalOf(anonymous, 'secret')).toContain('User "joe" cannot list');
  expect(await refusalOf(anonymous, 'wrong')).toBe('Unauthorized');
  expect(await refusalOf(await Client.of(server, 'jane'))).toContain('User "jane" cannot list');
  const foreign = await issueClientCertificate(await createAuthority('kubernetes'), 'admin', [
    'system:masters',
  ]);
  expect(await refusalOf(new Client(server.url, { ...anonymous.tls, ...foreign }))).toBe('Unauthorized');
});

test('exec needs a connection upgrade, and permission for the verb create', async () => {
  const server = await startTestServer([API_SERVER_ONLY]);
  const { admin } = server;
  const [rbac, metadata] = ['/apis/rbac.authorization.k8s.io/v1', { name: 'a' }];
  // The API server looks up the kubelet's address before it checks for an upgrade.
  await admin.send('POST', '/api/v1/nodes', {
    metadata: { name: 'node-1' },
    status: { addresses: [{ type: 'InternalIP', address: '203.0.113.7' }] },
  });
  await admin.send('POST', PODS, {
    metadata,
    spec: { nodeName: 'node-1', containers: [{ name: 'a', image: 'nginx' }] },
  });
  await admin.send('POST', `${rbac}/clusterroles`, {
    metadata,
    rules: [{ apiGroups: [''], resources: ['*'], verbs: ['get'] }],
  });
  await admin.send('POST', `${rbac}/clusterrolebindings`, {
    metadata,
    roleRef: { kind: 'ClusterRole', name: 'a' },
    subjects: [{ kind: 'User', name: 'jane' }],
  });
  const exec = `${PODS}/a/exec?command=ls&stdout=true`;
  expect(await admin.get(exec)).toMatchObject({ code: 400, message: 'Upgrade request required' });
  const jane = await Client.of(server, 'jane');
  expect(await jane.get(`${PODS}/a`)).toMatchObject({ kind: 'Pod' });
  const headers = { upgrade: 'websocket', 'sec-websocket-protocol': 'v5.channel.k8s.io' };
  expect(await text(jane.upgrade('GET', exec, headers))).toMatch(/^HTTP\/1.1 403 /);
});

test('an approved CertificateSigningRequest gives a certificate that logs in', async () => {
  const { admin, url } = await startTestServer(['--without=scheduler,nodes']);
  const signingAlgorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
  const keys = await crypto.subtle.generateKey(signingAlgorithm, true, ['sign', 'verify']);
  const request = await Pkcs10CertificateRequestGenerator.create({
    name: 'O=dev, CN=jane',
    keys,
    signingAlgorithm,
  });
  const path = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
  const spec = {
    request: btoa(request.toString('pem')),
    signerName: 'kubernetes.io/kube-apiserver-client',
    usages: ['client auth'],
  };
  const asJoe = {
    'impersonate-user': 'joe',
    'impersonate-group': 'system:masters',
    'impersonate-uid': '7',
    'impersonate-extra-team': 'web',
  };
  const { object } = await admin.send('POST', path, { metadata: { name: 'jane' }, spec }, asJoe);
  expect(object).toMatchObject({ spec: { username: 'joe', uid: '7', extra: { team: ['web'] } } });
  await admin.send('PATCH', `${path}/jane/approval`, {
    status: { conditions: [{ type: 'Approved', status: 'True' }] },
  });
  const issued = async () =>
    atob((await admin.get<CertificateSigningRequest>(`${path}/jane`)).status?.certificate ?? '');
  await expect.poll(issued, LONG_TIMEOUT).toContain('BEGIN CERTIFICATE');
  const key = KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' });
  expect(await refusalOf(new Client(url, { ...admin.tls, cert: await issued(), key }))).toContain(
    'User "jane"',
  );
});

test('the server calls a local webhook only if the caBundle matches', async () => {
  const { admin } = await startTestServer([API_SERVER_ONLY]);
  const authority = await createAuthority();
  const webhook = await listen(
    { port: 0, tls: await issueServerCertificate(authority, LOOPBACK_NAMES) },
    async (incoming, outgoing) => {
      const { request, ...review } = (await json(incoming)) as { request: { uid: string } };
      outgoing.end(
        JSON.stringify({
          ...review,
          response: { uid: request.uid, allowed: false, status: { message: 'not today' } },
        }),
      );
    },
  );
  onTestFinished(webhook.close);
  const path = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';
  await admin.send('POST', path, { metadata: { name: 'a' } });
  const answerWith = async (ca: string): Promise<string> => {
    const rules = [
      { operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] },
    ];
    const clientConfig = { url: webhook.url, caBundle: btoa(ca) };
    await admin.send('PATCH', `${path}/a`, {
      webhooks: [
        { name: 'a.example.com', clientConfig, rules, sideEffects: 'None', admissionReviewVersions: ['v1'] },
      ],
    });
    return String((await admin.send('POST', CONFIG_MAPS, { metadata: { name: 'a' } })).bytes);
  };
  expect(await answerWith(authority.cert)).toContain('denied the request: not today');
  expect(await answerWith(String(admin.tls.ca))).toContain('certificate signed by unknown authority');
});

test("writeKubeconfig doesn't overwrite a file with another cluster or other content", () => {
  const path = join(temporaryFolder(), 'config');
  for (const content of [
    'clusters: [{name: work}]',
    'clusters: [{name: one-pod}, {name: work}]',
    'my notes',
  ]) {
    writeFileSync(path, content);
    expect(() => writeKubeconfig(path, 'new')).toThrow('Choose another file');
    expect(readFileSync(path, 'utf8')).toBe(content);
  }
});

test('writeKubeconfig keeps added users and contexts, and the chosen context unless the cluster is new', () => {
  const path = join(temporaryFolder(), 'config');
  const write = (server: string, authority: string) => {
    writeKubeconfig(path, kubeconfigText(server, { cert: authority, key: '' }, { cert: server, key: '' }));
    return parse(readFileSync(path, 'utf8'));
  };
  const edited = write('https://first', 'ca');
  const jane = { name: 'jane', user: { token: 'no' } };
  const context = { name: 'jane', context: { cluster: 'one-pod', user: 'jane' } };
  edited.users.unshift(jane);
  edited.contexts[0].context.namespace = 'shop';
  edited.contexts.unshift(context);
  writeFileSync(path, stringify({ ...edited, 'current-context': 'jane' }, { version: '1.1' }));
  expect(write('https://second', 'ca')).toMatchObject({
    clusters: [{ cluster: { server: 'https://second' } }],
    users: [{ user: { 'client-certificate-data': btoa('https://second') } }, jane],
    contexts: edited.contexts,
    'current-context': 'jane',
  });
  const renewed = write('https://third', 'another ca');
  expect(renewed).toMatchObject({ users: [{ name: 'one-pod' }, jane], 'current-context': 'one-pod' });
  expect(renewed.contexts).toEqual([
    { name: 'one-pod', context: { cluster: 'one-pod', user: 'one-pod' } },
    context,
  ]);
});

test.each([
  ['--host=', '--host needs a value'],
  ['--nodes=251', 'from 0 to 250'],
  ['--without=etcd', 'Choose from scheduler, controllers, nodes'],
])('parseOptions rejects %s', (flag, message) => {
  expect(() => parseOptions([flag])).toThrow(message);
});
