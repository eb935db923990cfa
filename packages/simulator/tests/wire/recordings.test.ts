// @module-tag slow
/**
 * Tests the adapter that replays network recordings (tests/golden/adapters/wire.ts). It must handle commands
 * that we have no recordings of, and detect differences.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { record } from '../golden/adapters/wire/recorder.ts';
import { wire } from '../golden/adapters/wire.ts';
import { firstDifference } from '../golden/difference.ts';

const text = readFileSync(new URL('../golden/recordings/wire/run-warm.json', import.meta.url), 'utf8');

async function differenceIn(recording: unknown, connection = 0) {
  const golden = [...wire.cases(recording, '')][connection];
  if (!golden) throw new Error('The recording has no such case.');
  const { expected, actual } = await golden.compare();
  return firstDifference(expected, actual);
}

test.each([
  ['get pods -o wide', {}],
  ['get pod missing', {}],
  ['label pod nginx a=b', {}],
  ['create namespace a', {}],
  ['version', {}],
  ['get nodes', { DISABLE_HTTP2: 'true' }],
  ['get pods -w --request-timeout=3s', { DISABLE_HTTP2: 'true' }],
  ['run nginx --image nginx', { GODEBUG: 'tlsmlkem=1' }],
])('the wire adapter replays a recording of %s, with %j', async (line, env) => {
  const cluster = new Cluster();
  await cluster.kubectl('run nginx --image nginx');
  await cluster.kubectl(line, { env, interruptAfter: '10s' });
  const connection = record(await cluster.wire());
  // Recordings only have bodies that are text.
  const http2 = connection.http2?.map((frame) =>
    frame.body?.startsWith('k8s') ? { ...frame, body: undefined, hex: undefined } : frame,
  );
  const recording = {
    ...JSON.parse(text),
    server: 'https://172.18.0.2:6443',
    argv: ['kubectl', ...line.split(' ')],
    env: Object.entries(env).map((pair) => pair.join('=')),
    connections: [{ ...connection, http2 }],
  };
  expect(await differenceIn(recording)).toBeUndefined();
});

test.each([
  ['0xc02b', '0xc02d', 'cipherSuites'],
  ['4194304', '4194305', 'settings'],
  ['application/json, */*', 'application/json', 'headers'],
  ['ClusterFirst', 'ClusterLast!', 'body'],
  ['"EOF"', '"reset"', 'closed'],
])('the wire adapter detects that %s was changed to %s in a recording', async (before, after, place) => {
  expect((await differenceIn(JSON.parse(text.replaceAll(before, after))))?.path).toContain(place);
});

const exec = readFileSync(new URL('../golden/recordings/wire/exec-exit-code.json', import.meta.url), 'utf8');
const hex = (plainText: string) => Buffer.from(plainText).toString('hex');

test.each([
  ['Sec-WebSocket-Version: 13', 'Sec-WebSocket-Version: 12', 'headers'],
  [hex('non-zero exit'), hex('not-zero exit'), 'server error'],
  ['880203e8', '880203e9', 'server close'],
])(
  'the wire adapter detects that %s was changed to %s in a recording of exec',
  async (before, after, place) => {
    expect((await differenceIn(JSON.parse(exec.replaceAll(before, after)), 1))?.path).toContain(place);
  },
);

test('the wire adapter replays a recording of exec that has text but no raw bytes', async () => {
  const recording = JSON.parse(exec, (name, value) => (name === 'hex' ? undefined : value));
  expect(await differenceIn(recording, 1)).toBeUndefined();
});
