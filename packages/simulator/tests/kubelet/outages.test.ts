/** Tests what happens when a node's kubelet, its containerd or the whole node stops and restarts. */
import { expect, test } from 'vitest';
import { type Authorizer, Cluster, noOpinion, type Pod } from '#engine';
import { Node } from '../../src/apiserver/authorizers/node.ts';
import { containerOf, createPod, nginx, output, shellContainer, transitionsTo } from './pods.ts';

async function withWeb(): Promise<Cluster> {
  const cluster = new Cluster({ nodes: 1 });
  const volumeMounts = [{ name: 'data', mountPath: '/data' }];
  await createPod(cluster, 'web', {
    containers: [{ ...nginx, volumeMounts, readinessProbe: { tcpSocket: { port: 80 } } }],
    volumes: [{ name: 'data', emptyDir: {} }],
  });
  await cluster.until({ pod: 'web', condition: 'Ready' });
  await cluster.kubectl('exec web -- touch /data/kept');
  return cluster;
}

const ready = (cluster: Cluster) =>
  cluster.node('node-1')?.status.conditions?.find(({ type }) => type === 'Ready');
const taints = (cluster: Cluster) =>
  cluster.node('node-1')?.spec.taints?.map(({ key, effect }) => `${key}:${effect}`) ?? [];

test.each([
  {
    name: 'kubelet/node-1',
    quiet: '45s',
    status: 'Unknown',
    taint: 'unreachable',
    restartCount: 0,
    podIP: '10.244.1.2',
  },
  {
    name: 'containerd/node-1',
    quiet: '29s',
    status: 'False',
    taint: 'not-ready',
    restartCount: 0,
    podIP: '10.244.1.2',
  },
  {
    name: 'node-1',
    quiet: '45s',
    status: 'Unknown',
    taint: 'unreachable',
    restartCount: 1,
    podIP: '10.244.1.3',
  },
])(
  'stopping $name taints the node, and its Pod recovers after a restart',
  async ({ name, quiet, status, taint, restartCount, podIP }) => {
    const cluster = await withWeb();
    await cluster.stop(name);
    await cluster.sleep(quiet);
    expect(ready(cluster)?.status).toBe('True');
    await cluster.sleep('17s');
    expect(ready(cluster)?.status).toBe(status);
    expect(taints(cluster)).toEqual(
      ['NoSchedule', 'NoExecute'].map((effect) => `node.kubernetes.io/${taint}:${effect}`),
    );
    expect(await output(cluster, 'get pod web')).toMatch(/1\/1 +Running/);
    expect((await cluster.kubectl('exec web -- true')).exitCode).toBe(1);
    await cluster.start(name);
    await cluster.sleep('20s');
    expect(taints(cluster)).toEqual([]);
    expect(containerOf(cluster, 'web')).toMatchObject({ ready: true, restartCount });
    expect(cluster.pod('web')?.status.podIP).toBe(podIP);
    expect(await output(cluster, 'exec web -- ls /data')).toBe('kept\n');
  },
);

test('without containerd, PLEG is unhealthy, and an evicted Pod stays Terminating', async () => {
  const cluster = await withWeb();
  await cluster.stop('containerd/node-1');
  await cluster.sleep('7m');
  expect(ready(cluster)?.message).toMatch(
    /^\[container runtime is down, PLEG is not healthy: pleg was last seen active 6m/,
  );
  expect(await output(cluster, 'get pod web')).toContain('Terminating');
  await cluster.start('containerd/node-1');
  await cluster.until({ pod: 'web', deleted: true }, { deadline: '5s' });
});

test('a failed PLEG check reports its error and no changes', async () => {
  const cluster = await withWeb();
  await cluster.stop('containerd/node-1');
  await cluster.sleep('3s');
  expect(cluster.trace.ofKind('pleg.checked').at(-1)?.data).toEqual({
    changed: 0,
    error: expect.stringContaining('code = Unavailable'),
  });
});

test('a Pod that is deleted by force runs until the kubelet is back', async () => {
  const cluster = await withWeb();
  await cluster.stop('kubelet/node-1');
  await cluster.kubectl('delete pod web --force');
  await cluster.sleep('20s');
  expect(transitionsTo(cluster, 'exited')).toEqual([]);
  await cluster.start('kubelet/node-1');
  await cluster.sleep('5s');
  expect(transitionsTo(cluster, 'exited').map(({ container }) => container)).toEqual(['web', 'pause']);
  expect((await cluster.kubectl('get events')).stdout).toContain('Stopping container web');
});

test('a container that ends while containerd is stopped loses its exit code', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('run job --image busybox --restart Never -- sleep 8');
  await cluster.sleep('4s');
  await cluster.stop('containerd/node-1');
  await cluster.sleep('10s');
  await cluster.start('containerd/node-1');
  await cluster.until({ pod: 'job', phase: 'Failed' });
  expect(cluster.pod('job')?.status.containerStatuses?.[0]?.state?.terminated).toMatchObject({
    exitCode: 255,
    reason: 'Unknown',
  });
});

test('a kubelet restart leaves a running Pod unchanged, and clears a completed Pod’s IP address', async () => {
  const cluster = await withWeb();
  await cluster.kubectl('run done --image busybox --restart Never -- true');
  await cluster.sleep('10s');
  const [web, done] = [cluster.pod('web'), cluster.pod('done')];
  const { podIP, podIPs, ...status } = done?.status ?? {};
  expect(podIP).toBe('10.244.1.3');
  await cluster.ssh('node-1', 'systemctl restart kubelet');
  await cluster.sleep('2m');
  expect(cluster.trace.ofKind('kubelet.started')).toHaveLength(1);
  expect(cluster.pod('web')).toEqual(web);
  expect(cluster.pod('done')?.status).toEqual(status);
});

test('a kubelet that starts registers its deleted Node again', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.stop('kubelet/node-1');
  await cluster.kubectl('delete node node-1');
  await cluster.start('kubelet/node-1');
  await createPod(cluster, 'web', { containers: [nginx] });
  await cluster.until({ pod: 'web', condition: 'Ready' });
  expect(ready(cluster)?.status).toBe('True');
});

test('without a CNI configuration, the node is NotReady', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.ssh('node-1', 'mv /etc/cni/net.d /etc/cni/old');
  await cluster.sleep('21s');
  expect(ready(cluster)?.message).toContain('container runtime network not ready: NetworkReady=false');
  await createPod(cluster, 'web', { containers: [nginx], nodeName: 'node-1' });
  await cluster.sleep('2s');
  expect(await output(cluster, 'describe pod web')).toContain('NetworkNotReady');
  await cluster.ssh('node-1', 'mv /etc/cni/old /etc/cni/net.d');
  await cluster.until({ pod: 'web', condition: 'Ready' });
});

test('the kubelet corrects a status that someone else has written', async () => {
  const cluster = await withWeb();
  await cluster.kubectl(`patch pod web --subresource status -p '{"status":{"phase":"Pending"}}'`);
  expect(cluster.pod('web')?.status.phase).toBe('Pending');
  await cluster.until({ pod: 'web', phase: 'Running' }, { deadline: '10s' });
});

test('the kubelet skips its first status update if the Node authorizer doesn’t know the Pod yet', async () => {
  let firstRead: number | undefined;
  const lagging: Authorizer = {
    ...Node,
    authorize(attributes, objects) {
      const { verb, resource, user } = attributes;
      const isRead = verb === 'get' && resource === 'pods' && user.name === 'system:node:node-1';
      if (isRead) firstRead ??= cluster.now;
      return isRead && cluster.now === firstRead ? noOpinion() : Node.authorize(attributes, objects);
    },
  };
  const cluster: Cluster = new Cluster({ nodes: 1, authorizers: [lagging] });
  await createPod(cluster, 'web', { containers: [nginx] });
  await cluster.sleep('15s');
  const patches = cluster.trace
    .ofKind('request.sent')
    .filter(({ data }) => data.method === 'PATCH' && data.path.endsWith('/pods/web/status'));
  const hasSandbox = expect.objectContaining({ type: 'PodReadyToStartContainers', status: 'True' });
  expect(patches.map(({ data }) => data.body)).toMatchObject([
    { status: { conditions: expect.arrayContaining([hasSandbox]) } },
    { status: { phase: 'Running' } },
  ]);
});

test('if containerd is stopped during a grace period, the period starts over', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'slow', {
    containers: [shellContainer('app', 'sleep 600')],
    terminationGracePeriodSeconds: 8,
  });
  await cluster.until({ pod: 'slow', phase: 'Running' });
  await cluster.kubectl('delete pod slow --wait=false');
  await cluster.ssh('node-1', 'sleep 2; systemctl stop containerd; sleep 3; systemctl start containerd');
  await cluster.sleep('10s');
  expect(transitionsTo(cluster, 'exited')).toEqual([]);
  expect(await output(cluster, 'events')).toMatch(/FailedKillPod.*error reading from server: EOF/);
  await cluster.sleep('20s');
  expect(cluster.pod('slow')).toBeUndefined();
});

test.each([
  ['1s', true],
  ['20s', false],
])(
  'whether a kubelet restart briefly marks a container unready after %s of readiness: %s',
  async (age, isUnready) => {
    const cluster = new Cluster({ nodes: 1 });
    await createPod(cluster, 'web', {
      containers: [{ ...nginx, readinessProbe: { tcpSocket: { port: 80 } } }],
    });
    await cluster.until({ pod: 'web', condition: 'Ready' });
    await cluster.sleep(age);
    const since = cluster.now;
    await cluster.ssh('node-1', 'systemctl restart kubelet');
    await cluster.sleep('30s');
    const reported = cluster.trace.ofKind('status.generated').filter(({ at }) => at > since);
    expect(reported.some(({ data }) => !(data.status as Pod['status']).containerStatuses?.[0]?.ready)).toBe(
      isUnready,
    );
    expect(containerOf(cluster, 'web')?.ready).toBe(true);
  },
);
