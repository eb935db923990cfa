import { expect, test, vi } from 'vitest';
import { Cluster, host, type ProxyOptions } from '#engine';

async function runThrough(proxy: (cluster: Cluster) => ProxyOptions, flags = '') {
  const cluster = new Cluster();
  await cluster.proxy(proxy(cluster));
  const result = await cluster.kubectl(`run nginx --image nginx ${flags}`);
  return { cluster, pod: cluster.pod('nginx'), ...result };
}

test("a proxy that only logs sees kubectl's requests and changes nothing", async () => {
  const seen: unknown[] = [];
  const { cluster } = await runThrough(() => ({
    onRequest: ({ method }) => void seen.push(method),
    onResponse: ({ status }) => void seen.push(status),
  }));
  const direct = new Cluster();
  await direct.kubectl('run nginx --image nginx');
  expect(seen).toEqual(['POST', 201]);
  const opened = '"tls":"TLS 1.3","user":"kubernetes-admin"';
  expect(String(cluster.trace)).toBe(
    String(direct.trace).replace(opened, `${opened},"proxy":"apiserver.crt"`),
  );
});

test('a proxy’s onRequest can delay a request', async () => {
  const { cluster, exitCode } = await runThrough((cluster) => ({ onRequest: () => cluster.sleep('2s') }));
  expect(exitCode).toBe(0);
  expect(
    cluster.trace.ofKind('request.received').find(({ data }) => data.resource === 'pods')?.at,
  ).toBeGreaterThan(2_000_000);
});

test('a proxy can change a request, and the capture still shows what kubectl sent', async () => {
  const { cluster, pod } = await runThrough(() => ({
    onRequest: (request) => JSON.parse(JSON.stringify(request).replace('"image":"nginx"', '"image":"redis"')),
  }));
  expect(pod?.spec.containers[0]?.image).toBe('redis');
  expect(Buffer.from((await cluster.wire()).record('client', 'DATA').content.bytes).includes('redis')).toBe(
    false,
  );
});

test.each([
  ['onRequest', false],
  ['onResponse', true],
])('when %s drops the connection, kubectl reports EOF (Pod created: %s)', async (hook, exists) => {
  const { cluster, pod, stderr, exitCode } = await runThrough(() => ({ [hook]: () => 'drop' }));
  expect([stderr, exitCode, pod !== undefined]).toEqual([
    'Unable to connect to the server: EOF\n',
    1,
    exists,
  ]);
  expect((await cluster.wire()).packets.find(({ flags }) => flags.includes('FIN'))?.from).toBe('server');
  await cluster.proxy();
  expect((await cluster.kubectl('get pods')).exitCode).toBe(0);
});

test.each([
  ['impostor.crt', 'certificate signed by unknown authority'],
  [
    'expired.crt',
    'certificate has expired or is not yet valid: current time 2026-11-23T21:24:28Z is after 2021-01-01T00:00:00Z',
  ],
] as const)('kubectl rejects %s before sending its certificate or request', async (certificate, reason) => {
  const onRequest = vi.fn();
  const { cluster, stderr } = await runThrough(() => ({ certificate, onRequest }));
  expect(stderr).toBe(
    `Unable to connect to the server: tls: failed to verify certificate: x509: ${reason}\n`,
  );
  expect(onRequest).not.toHaveBeenCalled();
  const sent = (await cluster.wire()).records.filter(({ from }) => from === 'client');
  expect(sent.map(({ name }) => name)).toEqual(['ClientHello', 'ChangeCipherSpec', 'bad_certificate']);
});

test("with --insecure-skip-tls-verify, an impostor reads the Pod, but can't authenticate as the user", async () => {
  const onRequest = vi.fn();
  const { stderr } = await runThrough(
    () => ({ certificate: 'impostor.crt', onRequest }),
    '--insecure-skip-tls-verify',
  );
  expect(onRequest.mock.calls[0]?.[0].body.kind).toBe('Pod');
  expect(stderr).toContain('User "system:anonymous" cannot create');
});

test.each([
  ['throws', () => JSON.parse('{')],
  ['returns a number', () => 5],
  ['never returns', () => new Promise(() => {})],
])('if a proxy’s onRequest %s, the connection is closed and the error is reported', async (_, onRequest) => {
  const readerError = vi.spyOn(host, 'readerError');
  expect((await runThrough(() => ({ onRequest }) as ProxyOptions)).stderr).toContain('EOF');
  expect(readerError).toHaveBeenCalledWith('onRequest', expect.any(Error));
  readerError.mockRestore();
});

test.each([
  [() => {}, 'A proxy is an object'],
  [{ request() {} }, 'no option request'],
  [{ certificate: 'ca.crt' }, "can't show ca.crt"],
])('cluster.proxy rejects invalid options: %o', async (options, message) => {
  await expect(new Cluster().proxy(options as ProxyOptions)).rejects.toThrow(message);
});

test('a proxy can change a request that kubectl sent as protobuf', async () => {
  const cluster = new Cluster();
  await cluster.proxy({
    onRequest: ({ body }) => void Object.assign(body ?? {}, { data: { a: 'changed' } }),
  });
  await cluster.kubectl('create configmap c --from-literal a=b');
  expect((await cluster.kubectl('get configmap c -o jsonpath={.data.a}')).stdout).toBe('changed');
});
