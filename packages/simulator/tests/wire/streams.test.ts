// @module-tag slow
/** Tests the bytes of exec, attach, cp and port-forward, by parsing them like a recording of real traffic. */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { Cluster, type Wire } from '#engine';
import { unpackTar } from '../../src/api/encoding/tar.ts';
import { exchangesOf } from '../golden/adapters/wire/exchanges.ts';
import { textOn } from '../golden/adapters/wire/recorded-streams.ts';
import { record } from '../golden/adapters/wire/recorder.ts';
import { streamMessages } from '../golden/adapters/wire/stream-messages.ts';

async function startNginx(): Promise<Cluster> {
  const cluster = new Cluster();
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  return cluster;
}

const textSent = (wire: Wire, from: string, lane: string) => textOn(streamMessages(record(wire)), from, lane);
const streamMessageNames = (wire: Wire) =>
  wire.toJSON().messages.flatMap(({ from, name, phase }) => (phase === 'stream' ? `${from} ${name}` : []));

test('exec opens a second connection, and its WebSocket carries input, output and the exit code', async () => {
  const cluster = await startNginx();
  await cluster.kubectl("exec -i nginx -- sh -c 'cat; echo oh >&2; exit 3'", { stdin: 'héllo\n' });
  const wire = await cluster.wire();
  const [{ request, response } = expect.unreachable()] = exchangesOf(record(wire));
  const key = `${request.headers['sec-websocket-key']}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`;
  expect(response.headers['sec-websocket-accept']).toBe(createHash('sha1').update(key).digest('base64'));
  expect(streamMessageNames(wire).join()).toBe(
    'server ready,client stdin,client end of stdin,server stdout,server stderr,server status,server close',
  );
  expect([textSent(wire, 'client', 'stdin'), textSent(wire, 'server', 'stdout')]).toEqual([
    'héllo\n',
    'héllo\n',
  ]);
  expect(JSON.parse(textSent(wire, 'server', 'error')).details.causes).toEqual([
    { reason: 'ExitCode', message: '3' },
  ]);
  const { content, unmasked } = wire.record('client', 'stdin');
  expect([content, unmasked].map((each) => Buffer.from(each?.bytes ?? []).includes('llo'))).toEqual([
    false,
    true,
  ]);
  const [first, second] = wire.toJSON().connections.slice(-2);
  expect(second?.title).toBe(`WebSocket: ${first?.title}`);
});

test("a program that can't start is reported on the open WebSocket", async () => {
  const cluster = await startNginx();
  const { stderr } = await cluster.kubectl('exec nginx -- nope');
  expect(`error: ${JSON.parse(textSent(await cluster.wire(), 'server', 'error')).message}\n`).toBe(stderr);
});

test('kubectl pings every five seconds, and Ctrl-C ends an exec without a status', async () => {
  const cluster = await startNginx();
  await cluster.kubectl('exec nginx -- sleep 60', { interruptAfter: '12s' });
  const wire = await cluster.wire();
  expect(streamMessageNames(wire).join()).toBe(
    'server ready,client ping,server pong,client ping,server pong',
  );
  expect(record(wire).closed).toEqual([{ by: 'client', how: 'EOF' }]);
});

test('exec -it sends the terminal size, and gets its input echoed', async () => {
  const cluster = await startNginx();
  const lines = ['echo hi\n', 'exit\n'];
  await cluster.kubectl('exec -it nginx -- sh', {
    terminal: { types: true, pace: async ({ reads }) => (reads ? { typed: lines.shift() ?? '' } : 'go on') },
  });
  const wire = await cluster.wire();
  expect(textSent(wire, 'client', 'resize')).toBe('{"Width":80,"Height":24}\n');
  expect(textSent(wire, 'client', 'stdin')).toBe('echo hi\rexit\r');
  expect(textSent(wire, 'server', 'stdout')).toBe('# echo hi\r\nhi\r\n# exit\r\n');
});

test('run --attach shows what the container writes after kubectl has attached', async () => {
  const cluster = new Cluster();
  await cluster.kubectl("run a --image busybox --attach --restart Never -- sh -c 'sleep 3; echo late'");
  expect(textSent(await cluster.wire(), 'server', 'stdout')).toBe('late\n');
});

test.each([{}, { KUBECTL_REMOTE_COMMAND_WEBSOCKETS: 'false' }])(
  'cp sends an archive, with %j',
  async (env) => {
    const cluster = await startNginx();
    const text = 'x'.repeat(70_000);
    await cluster.kubectl('cp a.txt nginx:/tmp/b.txt', { files: { 'a.txt': text }, env });
    expect(unpackTar(textSent(await cluster.wire(), 'client', 'stdin'))).toMatchObject([
      { name: 'b.txt', text },
    ]);
  },
);

test('port-forward tunnels local requests to the Pod, and closes after a refused connection', async () => {
  const cluster = await startNginx();
  await cluster.kubectl('port-forward nginx 8080:80 8081:81');
  const { stdout } = await cluster.kubectl('curl -s localhost:8080/ | cat');
  await cluster.sleep('11s');
  const open = await cluster.wire();
  expect(textSent(open, 'client', 'data 0')).toMatch(/^GET \/ HTTP\/1.1\r\nHost: localhost:8080\r\n/);
  expect(textSent(open, 'server', 'data 0').split('\r\n\r\n')).toEqual([
    expect.stringMatching(/^HTTP\/1.1 200 OK/),
    stdout,
  ]);
  expect(streamMessageNames(open).at(-1)).toBe('server SPDY PING');
  expect(record(open).closed).toEqual([]);
  await cluster.kubectl('curl -s localhost:8081/ | cat');
  const lost = await cluster.wire();
  expect(textSent(lost, 'server', 'error 1')).toContain('connection refused');
  expect(streamMessageNames(lost).slice(-2)).toEqual(['client SPDY GOAWAY', 'client close']);
  expect(lost.packets.slice(0, open.packets.length)).toEqual(open.packets);
});

test('Ctrl-C ends port-forward: the connection is closed, and so is the port', async () => {
  const cluster = await startNginx();
  await cluster.kubectl('port-forward nginx 8080:80', { interruptAfter: '3s' });
  await cluster.sleep('30s');
  expect(streamMessageNames(await cluster.wire()).slice(-2)).toEqual(['client SPDY GOAWAY', 'client close']);
  expect((await cluster.kubectl('curl -s localhost:8080/ | cat')).stdout).toBe('');
});

test('exec falls back to SPDY after its WebSocket upgrade is refused', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('run nginx --image nginx --overrides {\\"spec\\":{\\"schedulerName\\":\\"none\\"}}');
  await cluster.kubectl('exec nginx -- ls');
  const wire = await cluster.wire();
  expect(
    wire
      .toJSON()
      .connections.slice(-2)
      .map(({ title }) => title.split(':')[0]),
  ).toEqual(['WebSocket', 'SPDY']);
  expect(exchangesOf(record(wire))[0]?.response.headers[':status']).toBe('400');
});

test("capturing a stream doesn't change the trace, and each of its bytes belongs to a field", async () => {
  const run = async (shouldCapture: boolean) => {
    const cluster = await startNginx();
    for (const line of [
      'exec -i nginx -- cat',
      'port-forward nginx 8080:80',
      'curl -s localhost:8080 | cat',
    ]) {
      await cluster.kubectl(line, { stdin: 'a' });
      const layers = shouldCapture
        ? (await cluster.wire()).toJSON().messages.flatMap((each) => each.layers)
        : [];
      for (const { hex, fields } of layers) {
        const outermost = fields.filter(({ depth }) => depth === 0);
        expect(outermost.reduce((sum, { start, end }) => sum + end - start, 0)).toBe(hex.length / 2);
      }
    }
    return JSON.stringify(cluster.trace.events);
  };
  expect(await run(true)).toBe(await run(false));
});

test("exec fails with a message if a proxy answers in the server's place", async () => {
  const cluster = await startNginx();
  await cluster.proxy({
    onResponse: (response, { path }) =>
      path.endsWith('/exec') ? { ...response, status: 200, body: undefined } : response,
  });
  expect((await cluster.kubectl('exec nginx -- ls')).stderr).toContain('unable to upgrade connection');
  expect(exchangesOf(record(await cluster.wire()))[0]?.response.headers[':status']).toBe('200');
});
