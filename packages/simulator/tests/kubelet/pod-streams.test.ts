/** Tests logs and exec requests, from the API server through the kubelet to the container. */
import { expect, test } from 'vitest';
import type { ProcessStream } from '../../src/api/client/pod-streams.ts';
import { type ApiResponse, Cluster } from '../../src/index.ts';

async function clusterAfter(...commands: readonly string[]): Promise<Cluster> {
  const cluster = new Cluster();
  for (const command of commands) await cluster.kubectl(command);
  await cluster.sleep('6s');
  return cluster;
}

const logs = (cluster: Cluster, pod: string, query: Record<string, string> = {}): Promise<ApiResponse> =>
  cluster.request({ method: 'GET', path: `/api/v1/namespaces/default/pods/${pod}/log`, query });

async function exec(cluster: Cluster, pod: string, ...command: readonly string[]): Promise<unknown> {
  const path = `/api/v1/namespaces/default/pods/${pod}/exec`;
  const { status, body } = await cluster.request({ method: 'POST', path, repeatedQuery: { command } });
  if (status >= 400) return (body as { message: string }).message;
  await cluster.sleep('2s');
  const stream = body as ProcessStream;
  let text = '';
  while (stream.output.length > 0) text += (await stream.output.receive())?.text;
  return stream.error ?? [text, stream.exitCode];
}

test('nginx logs its startup and each request', async () => {
  const cluster = await clusterAfter('run web --image nginx', 'run tools --image busybox -- sleep 1000');
  const first = String((await logs(cluster, 'web')).body).split('\n');
  expect(first[0]).toBe(
    '/docker-entrypoint.sh: /docker-entrypoint.d/ is not empty, will attempt to perform configuration',
  );
  expect(first).toContainEqual(
    expect.stringMatching(/^2026\/11\/23 21:24:29 \[notice\] 1#1: start worker processes$/),
  );
  const ip = cluster.pod('web')?.status.podIP;
  expect(await exec(cluster, 'tools', 'wget', '-qO-', `http://${ip}/`)).toEqual([
    expect.stringContaining('<title>Welcome to nginx!</title>'),
    0,
  ]);
  expect((await logs(cluster, 'web', { tailLines: '1' })).body).toMatch(
    /^10\.244\.\d\.\d - - \[23\/Nov\/2026:21:24:3\d \+0000\] "GET \/ HTTP\/1\.1" 200 \d+ "-" "Wget" "-"\n$/,
  );
});

test('every trace event from logs and exec is assigned to a step of the book', async () => {
  const cluster = await clusterAfter('run web --image nginx');
  await logs(cluster, 'web');
  await exec(cluster, 'web', 'curl', '-s', 'localhost');
  await cluster.kubectl('exec web -- nginx -s stop');
  await cluster.sleep('5s');
  const { events } = cluster.trace;
  expect(events.filter(({ data }) => 'method' in data && data.method === 'Exec')).not.toEqual([]);
  expect(events.filter(({ step }) => step === undefined)).toEqual([]);
});

test('logs honors tailLines, limitBytes, sinceSeconds and timestamps', async () => {
  const cluster = await clusterAfter(
    "run loop --image busybox -- sh -c 'for i in 1 2 3; do echo $i; sleep 1; done; sleep 99'",
  );
  expect((await logs(cluster, 'loop')).body).toBe('1\n2\n3\n');
  expect((await logs(cluster, 'loop', { tailLines: '1' })).body).toBe('3\n');
  expect((await logs(cluster, 'loop', { limitBytes: '3' })).body).toBe('1\n2');
  expect((await logs(cluster, 'loop', { sinceSeconds: '4' })).body).toBe('3\n');
  expect((await logs(cluster, 'loop', { tailLines: '1', timestamps: 'true' })).body).toMatch(
    /^2026-11-23T21:24:\d\d\.\d{9}Z 3\n$/,
  );
});

test('logs works for a terminated container, and for the previous container', async () => {
  const cluster = await clusterAfter(
    'run once --image busybox --restart Never -- echo done',
    "run fails --image busybox -- sh -c 'echo attempt; sleep 3; exit 1'",
  );
  expect((await logs(cluster, 'once')).body).toBe('done\n');
  expect((await logs(cluster, 'fails', { previous: 'true' })).body).toBe('attempt\n');
  expect((await logs(cluster, 'once', { previous: 'true' })).body).toMatchObject({
    code: 400,
    message: 'previous terminated container "once" in pod "once" not found',
  });
});

test('exec returns the exit code, or an error for a missing program', async () => {
  const cluster = await clusterAfter('run web --image nginx');
  expect(await exec(cluster, 'web', 'sh', '-c', 'echo $NGINX_VERSION; exit 7')).toEqual(['1.30.6\n', 7]);
  expect(await exec(cluster, 'web', 'vim')).toMatch(/exec: "vim": executable file not found in \$PATH/);
});

test('an ephemeral container sees its target’s processes, and isn’t restarted', async () => {
  const cluster = await clusterAfter('run web --image nginx');
  const ephemeralContainers = [
    { name: 'debug', image: 'busybox', command: ['sh', '-c', 'ps; sleep 2'], targetContainerName: 'web' },
  ];
  const { status } = await cluster.request({
    method: 'PATCH',
    path: '/api/v1/namespaces/default/pods/web/ephemeralcontainers',
    headers: { 'content-type': 'application/strategic-merge-patch+json' },
    body: { spec: { ephemeralContainers } },
  });
  expect(status).toBe(200);
  await cluster.sleep('8s');
  expect((await logs(cluster, 'web', { container: 'debug' })).body).toMatch(
    / 1 root .* nginx: master process nginx -g daemon off;\n/,
  );
  expect(cluster.pod('web')?.status).toMatchObject({
    phase: 'Running',
    ephemeralContainerStatuses: [
      { name: 'debug', restartCount: 0, state: { terminated: { reason: 'Completed' } } },
    ],
  });
});

test('with shareProcessNamespace, ps shows the processes of all the Pod’s containers', async () => {
  const cluster = new Cluster();
  const containers = ['web', 'tools'].map((name) => ({
    name,
    image: 'busybox',
    command: ['sleep', `${name.length}000`],
  }));
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { shareProcessNamespace: true, containers },
  } as never);
  await cluster.until({ pod: 'web', phase: 'Running' });
  await cluster.sleep('2s');
  const { stdout } = await cluster.kubectl('exec web -c tools -- ps');
  expect(stdout).toMatch(/ 1 .* \/pause\n[\s\S]* sleep 3000\n[\s\S]* sleep 5000\n/);
});

test('a termination message comes from /dev/termination-log, or falls back to the log', async () => {
  const cluster = new Cluster();
  const container = (name: string, script: string) => ({
    name,
    image: 'busybox',
    command: ['sh', '-c', script],
  });
  const containers = [
    container('said', 'echo Sleep expired > /dev/termination-log'),
    { ...container('failed', 'echo no luck; exit 1'), terminationMessagePolicy: 'FallbackToLogsOnError' },
  ];
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { restartPolicy: 'Never', containers },
  } as never);
  await cluster.sleep('6s');
  const messages = cluster
    .pod('web')
    ?.status.containerStatuses?.map(({ state }) => state?.terminated?.message);
  expect(messages).toEqual(['no luck\n', 'Sleep expired\n']);
});

test('logs and exec time out for a Pod on a disconnected node', async () => {
  const cluster = await clusterAfter('run web --image nginx');
  const node = cluster.pod('web')?.spec.nodeName as string;
  await cluster.setFaults([{ node }]);
  const began = cluster.now;
  expect((await cluster.kubectl('logs web --tail 5')).stderr).toMatch(
    /^Error from server: Get "https:\/\/(172[\d.]+:10250)\/containerLogs\/default\/web\/web\?tailLines=5": dial tcp \1: i\/o timeout\n$/,
  );
  expect(Math.round((cluster.now - began) / 1_000_000)).toBe(30);
  expect((await cluster.kubectl('exec web -- ls /etc')).stderr).toMatch(
    /^error: unable to upgrade connection: error dialing backend: dial tcp 172[\d.]+:10250: i\/o timeout\n$/,
  );
  // exec times out twice, because kubectl tries a WebSocket and then SPDY.
  expect(Math.round((cluster.now - began) / 1_000_000)).toBe(90);
});

test('a log request for a Pod with several containers must name one', async () => {
  const cluster = await clusterAfter('run web --image nginx');
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'two' },
    spec: {
      initContainers: [{ name: 'first', image: 'busybox' }],
      containers: [
        { name: 'web', image: 'nginx' },
        { name: 'log', image: 'nginx' },
      ],
    },
  });
  expect((await logs(cluster, 'two')).body).toMatchObject({
    message: 'a container name must be specified for pod two, choose one of: [first web log]',
  });
});

test('df shows the mount that a file is on', async () => {
  const cluster = await clusterAfter('run tools --image busybox -- sleep 1000');
  expect(await exec(cluster, 'tools', 'df', '-h', '/tmp', '/etc/hosts')).toEqual([
    `Filesystem                Size      Used Available Use% Mounted on
overlay                  96.7G     11.9G     84.8G  12% /
/dev/vda1                96.7G     11.9G     84.8G  12% /etc/hosts
`,
    0,
  ]);
});

test('the log of a Pod that has ended stays until the Pod is deleted', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('run once --image busybox --restart Never -- echo done');
  await cluster.sleep('300s');
  expect(cluster.pod('once')?.status.phase).toBe('Succeeded');
  expect((await logs(cluster, 'once')).body).toBe('done\n');
  const removed = (): number =>
    cluster.trace.events.filter(({ data }) => 'method' in data && data.method === 'RemovePodSandbox').length;
  expect(removed()).toBe(0);
  await cluster.kubectl('delete pod once');
  await cluster.sleep('61s');
  expect(removed()).toBeGreaterThan(0);
});

test('the kubelet stops requesting a Pod that was force-deleted', async () => {
  const cluster = await clusterAfter('run web --image nginx');
  await cluster.kubectl('delete pod web --force');
  await cluster.sleep('60s');
  const refused = cluster.trace.events.filter(
    ({ data }) => 'status' in data && (data.status === 403 || data.status === 404),
  );
  expect(refused.filter(({ at }) => at > cluster.now - 45_000_000)).toEqual([]);
});

test('a second debug container is appended after the first', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('run web --image nginx');
  await cluster.until({ pod: 'web', phase: 'Running' });
  for (const name of ['first', 'second'])
    await cluster.kubectl(`debug web --image busybox -c ${name} -- true`);
  expect(cluster.pod('web')?.spec.ephemeralContainers?.map(({ name }) => name)).toEqual(['first', 'second']);
});
