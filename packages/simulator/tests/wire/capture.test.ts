// @module-tag slow
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { Cluster, type Wire } from '#engine';
import { exchangesOf } from '../golden/adapters/wire/exchanges.ts';
import { record } from '../golden/adapters/wire/recorder.ts';

async function captureRunNginx(seed = 1) {
  const cluster = new Cluster({ seed });
  await cluster.kubectl('run nginx --image nginx');
  return { cluster, wire: await cluster.wire() };
}

const responses = (wire: Wire) => exchangesOf(record(wire)).map(({ response }) => response);
const names = (wire: Wire) => wire.toJSON().messages.map(({ from, name }) => `${from} ${name}`);

test('calling cluster.wire() does not change the trace', async () => {
  const run = async (capture: (cluster: Cluster) => unknown) => {
    const cluster = new Cluster();
    await cluster.kubectl('run nginx --image nginx');
    await capture(cluster);
    await cluster.until({ pod: 'nginx', phase: 'Running' });
    await capture(cluster);
    const watching = cluster.kubectl('get pods -w', { interruptAfter: '2s' });
    await cluster.sleep('1s');
    await capture(cluster);
    await cluster.kubectl('label pod nginx a=b -o yaml --show-managed-fields');
    await watching;
    return JSON.stringify(cluster.trace.events);
  };
  expect(await run((cluster) => cluster.wire())).toBe(await run(() => {}));
});

test('the captured bytes depend on the seed, but not on when cluster.wire() is called', async () => {
  const [{ cluster, wire }, again, other] = [
    await captureRunNginx(),
    await captureRunNginx(),
    await captureRunNginx(2),
  ];
  await cluster.kubectl('delete pod nginx');
  expect(again.wire.pcapng()).toEqual(wire.pcapng());
  expect((await cluster.wire(wire.connection)).pcapng()).toEqual(wire.pcapng());
  expect((await cluster.wire()).keys).not.toEqual(wire.keys);
  expect(other.wire.keys).not.toEqual(wire.keys);
  expect(other.wire.record('server', 'Certificate').content).not.toEqual(
    wire.record('server', 'Certificate').content,
  );
});

test("the API server's response matches the recording, including managedFields", async () => {
  const { connections } = JSON.parse(
    readFileSync(new URL('../golden/recordings/wire/run-warm.json', import.meta.url), 'utf8'),
  );
  const stripVaryingValues = (body = '') =>
    body.replace(/("(uid|resourceVersion|creationTimestamp|time)":"|kube-api-access-)[^"]*/g, '$1');
  const { cluster, wire } = await captureRunNginx();
  const [response] = responses(wire);
  expect(stripVaryingValues(response?.body)).toBe(
    stripVaryingValues(exchangesOf(connections[0])[0]?.response.body),
  );
  const { stdout } = await cluster.kubectl("get flowschema exempt -o jsonpath='{.metadata.uid}'");
  expect(response?.headers).toMatchObject({
    'x-kubernetes-pf-flowschema-uid': stdout,
    date: 'Mon, 23 Nov 2026 21:24:28 GMT',
  });
});

test.each(['pods', 'nodes', 'pod nginx -o json'])(
  'the response to get %s includes managedFields, even if kubectl hides them',
  async (what) => {
    const { cluster } = await captureRunNginx();
    await cluster.sleep('5s');
    await cluster.kubectl(`get ${what}`);
    const hidden = responses(await cluster.wire())[0]?.body;
    await cluster.kubectl(`get ${what} --show-managed-fields`);
    expect(hidden).toContain('managedFields');
    expect(hidden).toBe(responses(await cluster.wire())[0]?.body);
  },
);

test('only the right keys decrypt a record, and only if no bit has changed', async () => {
  const { wire } = await captureRunNginx();
  const data = wire.record('client', 'DATA');
  expect(Buffer.concat(wire.packets.map(({ bytes }) => bytes)).includes('nginx')).toBe(false);
  expect(data.decrypt(wire.keys.client)).toEqual(data.content.bytes);
  expect(data.decrypt(wire.keys.server)).toBeUndefined();
  data.bytes[20] = (data.bytes[20] ?? 0) ^ 1;
  expect(data.decrypt(wire.keys.client)).toBeUndefined();
});

test('the TCP packets carry the TLS records, with valid checksums', async () => {
  const { wire } = await captureRunNginx();
  expect(Buffer.concat(wire.packets.map(({ payload }) => payload))).toEqual(
    Buffer.concat(wire.records.map(({ bytes }) => bytes)),
  );
  const sum = (bytes: Uint8Array) => bytes.reduce((total, byte, at) => total + byte * (at % 2 ? 1 : 256), 0);
  for (const { bytes } of wire.packets) {
    expect(sum(bytes.subarray(0, 20)) % 0xffff).toBe(0);
    expect((sum(bytes.subarray(12)) + 6 + bytes.length - 20) % 0xffff).toBe(0);
  }
});

test('every byte in the viewer belongs to a field', async () => {
  const { messages } = (await captureRunNginx()).wire.toJSON();
  expect(messages).toHaveLength(26);
  for (const { hex, fields } of messages.flatMap(({ layers }) => layers)) {
    const outermost = fields.filter(({ depth }) => depth === 0);
    expect([0, ...outermost.map(({ end }) => end)]).toEqual([
      ...outermost.map(({ start }) => start),
      hex.length / 2,
    ]);
  }
});

test('a large body is split by HTTP/2 flow control, and the viewer gets only 300 packets', async () => {
  const cluster = new Cluster();
  await cluster.request({
    method: 'POST',
    path: '/api/v1/namespaces/default/pods',
    bodyText: 'x'.repeat(400_000),
  });
  const wire = await cluster.wire();
  const lengths = exchangesOf(record(wire))[0]?.request.data.map(({ length }) => length);
  expect(lengths).toEqual([16_384, 16_384, 16_384, 16_383, 262_144, 72_321]);
  expect(wire.toJSON().note).toMatch(/^These are the first 300 of \d+ packets/);
});

test('the capture of a watch contains its events, and a PING after 30 idle seconds', async () => {
  const { cluster } = await captureRunNginx();
  await cluster.kubectl('get pods -w', { interruptAfter: '40s' });
  const wire = await cluster.wire();
  expect(responses(wire)[1]?.body).toMatch(/^{"type":"MODIFIED".*Running/s);
  expect(names(wire).slice(-5, -2)).toEqual(['client PING', 'server PING', 'client FIN, ACK']);
});

test('the capture of logs -f contains the streamed log output', async () => {
  const { cluster } = await captureRunNginx();
  await cluster.sleep('5s');
  const { stdout } = await cluster.kubectl('logs -f nginx', { interruptAfter: '1s' });
  expect(responses(await cluster.wire()).at(-1)?.body).toBe(stdout);
});

test('a response over 128 KiB is gzipped, except with --disable-compression', async () => {
  const cluster = new Cluster();
  const data = { a: 'x'.repeat(140_000) };
  await cluster.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'big' }, data });
  const getConfigMap = async (flags: string) => {
    await cluster.kubectl(`get configmap big -o json ${flags}`);
    const [{ headers, data } = expect.unreachable()] = responses(await cluster.wire());
    return { headers, bytes: Buffer.from(data.map(({ hex }) => hex).join(''), 'hex') };
  };
  const [small, plain] = [await getConfigMap(''), await getConfigMap('--disable-compression')];
  expect(small.headers).toMatchObject({ 'content-encoding': 'gzip', vary: 'Accept-Encoding' });
  expect(plain.headers).not.toHaveProperty('content-encoding');
  expect(gunzipSync(small.bytes).equals(plain.bytes)).toBe(true);
});

test("the handshake ends with an alert if the server's certificate lacks the name", async () => {
  const cluster = new Cluster();
  await cluster.kubectl('get pods --tls-server-name other');
  expect((await cluster.wire()).records.at(-1)?.name).toBe('bad_certificate');
});

test('misusing the wire API throws an error that says what to do', async () => {
  await expect(new Cluster().wire()).rejects.toThrow('Run a command first');
  const { cluster, wire } = await captureRunNginx();
  await expect(cluster.wire(1)).rejects.toThrow(`your program opened: ${wire.connection}.`);
  expect(() => wire.record('client', 'PING')).toThrow("The client didn't send PING. It sent ClientHello,");
  expect(() => wire.record('client', 'ClientHello').decrypt(wire.keys.client)).toThrow("isn't encrypted");
  expect(() => wire.record('client', 'DATA').decrypt(wire.keys as never)).toThrow('wire.keys.client');
});

test('the capture of a command that uses protobuf has protobuf bodies, with managedFields', async () => {
  const { cluster } = await captureRunNginx();
  await cluster.kubectl('create configmap c');
  const [exchange] = exchangesOf(record(await cluster.wire()));
  expect(exchange?.request.body).toMatch(/^k8s/);
  expect(exchange?.response.body).toMatch(/^k8s.*ConfigMap/s);
  await cluster.kubectl('events -w', { interruptAfter: '3s' });
  const watch = responses(await cluster.wire()).at(-1);
  expect(watch?.headers['content-type']).toBe('application/vnd.kubernetes.protobuf;stream=watch');
  expect(watch?.body).toMatch(/ADDED.*k8s.*FieldsV1/s);
});

test('an API server that stops sends GOAWAY', async () => {
  const cluster = new Cluster();
  await cluster.watch('/api/v1/pods');
  await cluster.sleep('1s');
  await cluster.stop('kube-apiserver');
  expect(names(await cluster.wire()).at(-1)).toBe('server GOAWAY');
});

test('kubectl cancels a request that takes too long', async () => {
  const cluster = new Cluster();
  await cluster.proxy({ onRequest: () => cluster.sleep('5s') });
  await cluster.kubectl('get pods --request-timeout 1s');
  await cluster.sleep('10s');
  expect(names(await cluster.wire()).slice(-4, -2)).toEqual(['client RST_STREAM', 'client FIN, ACK']);
});
