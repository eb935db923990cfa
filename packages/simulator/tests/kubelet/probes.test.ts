/**
 * Tests container probes. The expected times and messages are from recordings/story/scenarios/readiness.json and
 * the liveness example in the Kubernetes docs.
 */
import { expect, test } from 'vitest';
import { Cluster } from '../../src/index.ts';
import { formatUrl, probeUrl, requestPath } from '../../src/kubelet/prober/probe-url.ts';
import { createPod, nginx, output, shellContainer } from './pods.ts';

const pod = (container: object, spec: object = {}): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { ...spec, containers: [{ name: 'web', image: 'nginx', ...container }] },
  });

async function clusterWith(manifest: string): Promise<Cluster> {
  const cluster = new Cluster({ images: { 'node-1': ['nginx', 'busybox'], 'node-2': ['nginx', 'busybox'] } });
  await cluster.kubectl('create -f web.json', { files: { 'web.json': manifest } });
  return cluster;
}

const exec = (cluster: Cluster, ...command: readonly string[]): Promise<unknown> =>
  cluster.request({
    method: 'POST',
    path: '/api/v1/namespaces/default/pods/web/exec',
    repeatedQuery: { command },
  });

async function events(cluster: Cluster): Promise<string[]> {
  const { stdout } = await cluster.kubectl('get events -o json');
  const { items } = JSON.parse(stdout) as { items: { reason: string; message: string; count?: number }[] };
  return items.map(({ reason, message, count }) => `${count} ${reason}: ${message}`);
}

const status = (cluster: Cluster) => cluster.pod('web')?.status.containerStatuses?.[0];

test('a Pod becomes ready when its readiness probe passes, and unready after two failures', async () => {
  const readinessProbe = { httpGet: { path: '/ready', port: 80 }, periodSeconds: 3, failureThreshold: 2 };
  const cluster = await clusterWith(pod({ readinessProbe }));
  await cluster.sleep('8s');
  expect(status(cluster)).toMatchObject({ ready: false, started: true, restartCount: 0 });
  expect(await events(cluster)).toContainEqual(
    expect.stringMatching(/^\d Unhealthy: Readiness probe failed: HTTP probe failed with statuscode: 404$/),
  );
  await exec(cluster, 'touch', '/usr/share/nginx/html/ready');
  await cluster.sleep('4s');
  expect(status(cluster)?.ready).toBe(true);
  await exec(cluster, 'rm', '/usr/share/nginx/html/ready');
  await cluster.sleep('3s');
  expect(status(cluster)?.ready).toBe(true);
  await cluster.sleep('4s');
  expect(status(cluster)?.ready).toBe(false);
});

test('a container that fails its liveness probe is restarted', async () => {
  const cluster = await clusterWith(
    pod({
      image: 'busybox',
      imagePullPolicy: 'IfNotPresent',
      args: ['/bin/sh', '-c', 'touch /tmp/healthy; sleep 30; rm -f /tmp/healthy; sleep 600'],
      livenessProbe: { exec: { command: ['cat', '/tmp/healthy'] }, initialDelaySeconds: 5, periodSeconds: 5 },
    }),
  );
  await cluster.sleep('40s');
  expect(status(cluster)?.restartCount).toBe(0);
  // Three probes have failed after 45 s. The shell ignores SIGTERM for 30 s.
  await cluster.sleep('40s');
  expect(status(cluster)).toMatchObject({
    restartCount: 1,
    ready: true,
    lastState: { terminated: { exitCode: 137 } },
  });
  expect(await events(cluster)).toEqual(
    expect.arrayContaining([
      "3 Unhealthy: Liveness probe failed: cat: can't open '/tmp/healthy': No such file or directory\n",
      '1 Killing: Container web failed liveness probe, will be restarted',
    ]),
  );
});

test('the other probes wait until the startup probe has succeeded', async () => {
  const cluster = await clusterWith(
    pod({
      startupProbe: {
        exec: { command: ['test', '-f', '/tmp/started'] },
        periodSeconds: 1,
        failureThreshold: 30,
      },
      livenessProbe: { exec: { command: ['false'] }, periodSeconds: 1, failureThreshold: 1 },
    }),
  );
  await cluster.sleep('10s');
  expect(status(cluster)).toMatchObject({ started: false, ready: false, restartCount: 0 });
  await exec(cluster, 'touch', '/tmp/started');
  await cluster.sleep('5s');
  expect(status(cluster)?.restartCount).toBeGreaterThan(0);
});

test.each([
  [{ tcpSocket: { port: 80 } }, true, undefined],
  [{ httpGet: { port: 80, path: 'index.html' } }, true, undefined],
  [{ httpGet: { port: 80, path: '/#/health' } }, true, undefined],
  [{ httpGet: { port: 80, path: 'http://example.com/./%69ndex.html?a' } }, true, undefined],
  [
    { exec: { command: ['sh', '-c', 'echo $0; exit 1', '$(A),$(B),$(C),$(D),$$(A)'] } },
    false,
    /failed: a,,\$\(A\),\$\(D\),\$\(A\)\n$/,
  ],
  [
    { tcpSocket: { port: 81 } },
    false,
    /Readiness probe failed: dial tcp 10[.\d]+:81: connect: connection refused/,
  ],
  [
    { httpGet: { port: 81 } },
    false,
    /probe failed: Get "http:\/\/10[.\d]+:81\/": dial tcp 10[.\d]+:81: connect: connection refused/,
  ],
  [
    { exec: { command: ['sh', '-c', 'sleep "5"'] } },
    false,
    /probe failed: command timed out: "sh -c sleep \\"5\\"" timed out after 1s/,
  ],
  [{ exec: { command: ['sh', '-c', 'echo no; exit 1'] } }, false, /probe failed: no\n$/],
  [
    { grpc: { port: 9 } },
    false,
    /probe failed: timeout: failed to connect service "10[.\d]+:9" within 1s: context deadline exceeded/,
  ],
])('with the readiness probe %j, the container’s `ready` is %s', async (readinessProbe, ready, why) => {
  const env = [
    { name: 'A', value: 'a' },
    { name: 'B', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
    { name: 'C', value: '$(A)' },
  ];
  const cluster = await clusterWith(pod({ readinessProbe, env }));
  await cluster.sleep('8s');
  expect(status(cluster)?.ready).toBe(ready);
  const unhealthy = (await events(cluster)).filter((event) => event.includes('Unhealthy'));
  expect(unhealthy).toEqual(why ? [expect.stringMatching(why)] : []);
});

// The expected values are from Go's net/url.
test.each([
  ['?a=b', 'http://h:80?a=b', '/?a=b'],
  ['/#/health', 'http://h:80/#/health', '/'],
  ['a b/é', 'http://h:80/a%20b/%C3%A9', '/a%20b/%C3%A9'],
  ['/a%20b', 'http://h:80/a%20b', '/a%20b'],
  ['/50%?x#y', 'http://h:80/50%25%3Fx%23y', '/50%25%3Fx%23y'],
  ['http://example.com', 'http://h:80', '/'],
  ['//x/y', 'http://h:80/y', '/y'],
])('the probe path %s becomes the URL %s', (path, shown, sent) => {
  const url = probeUrl('HTTP', 'h', 80, path);
  expect([formatUrl(url), requestPath(url)]).toEqual([shown, sent]);
});

test.each([
  ['/index.html', true, undefined],
  ['50x.html', true, undefined],
  ['/gone', false, /Unhealthy: .*statuscode: 404$/],
  ['/', false, /Unhealthy: .*stopped after 10 redirects$/],
  ['https://$host/', false, /Unhealthy: .*:443: connect: connection refused$/],
  ['https://example.com/', true, /ProbeWarning: Readiness probe warning: Probe terminated redirects/],
])(
  'if a readiness probe is redirected to %s, the container’s `ready` is %s',
  async (location, ready, warning) => {
    const site = `server { root /usr/share/nginx/html; location = / { return 302 ${location}; } }`;
    const script = `echo '${site}' > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'`;
    const readinessProbe = { httpGet: { port: 80 }, periodSeconds: 2 };
    const cluster = await clusterWith(pod({ command: ['sh', '-c', script], readinessProbe }));
    await cluster.sleep('8s');
    expect(status(cluster)?.ready).toBe(ready);
    const warnings = (await events(cluster)).filter((event) => event.includes('Readiness probe'));
    expect(warnings).toEqual(warning ? [expect.stringMatching(warning)] : []);
  },
);

test('a Pod fails when it exceeds activeDeadlineSeconds', async () => {
  const cluster = await clusterWith(pod({}, { activeDeadlineSeconds: 10 }));
  await cluster.sleep('9s');
  expect(cluster.pod('web')?.status.phase).toBe('Running');
  await cluster.sleep('6s');
  expect(cluster.pod('web')?.status).toMatchObject({
    phase: 'Failed',
    reason: 'DeadlineExceeded',
    message: 'Pod was active on the node longer than the specified deadline',
  });
});

test.each([
  ['Team/App:1', 'invalid reference format: repository name (App) must be lowercase'],
  ['https://reg.example/app:1', 'invalid reference format'],
])('the image %s is rejected with InvalidImageName', async (image, why) => {
  const cluster = await clusterWith(pod({ image }));
  await cluster.sleep('3s');
  const message = `Failed to apply default image tag "${image}": couldn't parse image name "${image}": ${why}`;
  expect(status(cluster)?.state?.waiting).toEqual({ reason: 'InvalidImageName', message });
  expect((await events(cluster)).map((event) => event.replace(/^\S+ /, ''))).toContain(
    `InspectFailed: ${message}`,
  );
});

test('changing a container’s image restarts it', async () => {
  const cluster = await clusterWith(pod({}));
  await cluster.sleep('5s');
  await cluster.kubectl('set image pod/web web=nginx:1.27');
  await cluster.sleep('5s');
  expect(status(cluster)).toMatchObject({
    image: 'docker.io/library/nginx:1.27',
    restartCount: 1,
    ready: true,
  });
  expect(await events(cluster)).toContain('1 Killing: Container web definition changed, will be restarted');
});

test('a resize updates a container’s cgroup without a restart', async () => {
  const resources = { requests: { cpu: '100m' }, limits: { cpu: '200m' } };
  const cluster = await clusterWith(pod({ resources }));
  await cluster.sleep('5s');
  const resize = (cpu: string) =>
    cluster.kubectl(
      `patch pod web --subresource resize -p '{"spec":{"containers":[{"name":"web","resources":{"requests":{"cpu":"${cpu}"},"limits":{"cpu":"${cpu}"}}}]}}'`,
    );
  expect((await resize('500m')).stderr).toBe('');
  await cluster.sleep('3s');
  expect(status(cluster)).toMatchObject({ restartCount: 0, resources: { limits: { cpu: '500m' } } });
  expect((await cluster.kubectl('exec web -- cat /sys/fs/cgroup/cpu.max')).stdout).toBe('50000 100000\n');
  expect((await resize('64')).stderr).toMatch(
    /node didn't have enough allocatable resources: cpu, requested: 64000/,
  );
});

test("an unknown image passes its probes, but the pause image doesn't", async () => {
  const probes = {
    startupProbe: { grpc: { port: 9000 } },
    readinessProbe: { httpGet: { path: '/healthz', port: 3000 } },
    livenessProbe: { tcpSocket: { port: 3000 } },
  };
  const unknownImage = await clusterWith(pod({ image: 'example.com/shop:1.2', ...probes }));
  await unknownImage.sleep('1m');
  expect(status(unknownImage)).toMatchObject({ ready: true, restartCount: 0 });
  const pause = await clusterWith(pod({ image: 'registry.k8s.io/pause:3.10', ...probes }));
  await pause.sleep('20s');
  expect(status(pause)).toMatchObject({ ready: false, started: false });
});

test("while a Pod terminates, only a sidecar's liveness probe keeps running", async () => {
  const cluster = new Cluster({ nodes: 1 });
  const livenessProbe = { exec: { command: ['true'] }, periodSeconds: 3 };
  await createPod(cluster, 'app', {
    initContainers: [shellContainer('side', 'sleep 600', { restartPolicy: 'Always', livenessProbe })],
    containers: [shellContainer('main', 'sleep 600', { livenessProbe })],
  });
  await cluster.sleep('5s');
  await cluster.kubectl('delete pod app --grace-period 5');
  const unknown = cluster.trace.ofKind('probe.finished').filter(({ data }) => data.result === 'unknown');
  expect([...new Set(unknown.map(({ data }) => data.container))]).toEqual(['side']);
});

test("a probe that goes to the address of a Pod's earlier sandbox times out", async () => {
  const cluster = new Cluster({ nodes: 1 });
  const slow = { lifecycle: { postStart: { sleep: { seconds: 5 } } } };
  await createPod(cluster, 'web', {
    containers: [{ ...nginx, ...slow, readinessProbe: { httpGet: { port: 80 }, periodSeconds: 2 } }],
  });
  await cluster.sleep('15s');
  await cluster.ssh('node-1', 'pkill -9 pause');
  await cluster.sleep('15s');
  expect(await output(cluster, 'events')).toContain('Get "http://10.244.1.2:80/": context deadline exceeded');
  expect(cluster.pod('web')?.status).toMatchObject({
    podIP: '10.244.1.3',
    containerStatuses: [{ ready: true }],
  });
});

const rareProbe = { httpGet: { path: '/', port: 80 }, initialDelaySeconds: 15, periodSeconds: 600 };

test('periodic syncs trigger an early readiness probe, and stop once the container is ready', async () => {
  const cluster = await clusterWith(pod({ readinessProbe: rareProbe }));
  await cluster.sleep('60s');
  expect(status(cluster)?.ready).toBe(false);
  await cluster.sleep('35s');
  expect(status(cluster)?.ready).toBe(true);
  const syncs = cluster.trace.ofKind('sync.started').length;
  await cluster.sleep('100s');
  expect(cluster.trace.ofKind('sync.started')).toHaveLength(syncs);
});

test('periodic syncs continue while a sidecar isn’t ready', async () => {
  const readinessProbe = { ...rareProbe, initialDelaySeconds: 100 };
  const initContainers = [{ name: 'proxy', image: 'nginx', restartPolicy: 'Always', readinessProbe }];
  const cluster = await clusterWith(pod({ image: 'busybox', command: ['sleep', '1d'] }, { initContainers }));
  const isReady = () => cluster.pod('web')?.status.initContainerStatuses?.[0]?.ready;
  await cluster.sleep('120s');
  expect(isReady()).toBe(false);
  await cluster.sleep('70s');
  expect(isReady()).toBe(true);
});
