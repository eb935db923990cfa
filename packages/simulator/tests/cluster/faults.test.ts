/** Tests fault injection: how the cluster reacts when a part fails, and how it recovers. */
import { expect, test } from 'vitest';
import { Cluster, type Fault, type MutatingHook } from '#engine';

const secondsOfEvents = (cluster: Cluster, kind: string): number[] =>
  cluster.trace.events.filter((event) => event.kind === kind).map(({ at }) => at / 1_000_000);

test('an unreachable registry causes ErrImagePull after 30 s, and the Pod runs once it’s back', async () => {
  const cluster = new Cluster({ nodes: 1, faults: [{ registry: 'docker.io' }] });
  await cluster.kubectl('run nginx --image nginx');
  await cluster.sleep('32s');
  const waiting = cluster.pod('nginx')?.status?.containerStatuses?.[0]?.state?.waiting;
  expect(waiting).toEqual({
    reason: 'ErrImagePull',
    message:
      'rpc error: code = DeadlineExceeded desc = failed to pull and unpack image "docker.io/library/nginx:latest": failed to resolve image: failed to do request: Head "https://registry-1.docker.io/v2/library/nginx/manifests/latest": dial tcp 192.0.2.1:443: i/o timeout',
  });
  await cluster.setFaults([]);
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  expect(secondsOfEvents(cluster, 'fault.began')).toEqual([0]);
  expect(secondsOfEvents(cluster, 'fault.ended')).toHaveLength(1);
});

test('a failed pull of the pause image is reported as a sandbox image error', async () => {
  const pause = 'registry.k8s.io/pause:3.10';
  const cluster = new Cluster({ nodes: 1, faults: [{ registry: 'registry.k8s.io' }] });
  await cluster.ssh('node-1', `crictl rmi ${pause}`);
  await cluster.kubectl('run nginx --image nginx');
  await cluster.sleep('35s');
  expect((await cluster.kubectl('get events')).stdout).toContain(
    `code = DeadlineExceeded desc = failed to get sandbox image "${pause}": failed to pull image "${pause}": failed to pull and unpack image`,
  );
});

test('a disconnected node only starts its Pod after reconnecting, while another node keeps working', async () => {
  const cluster = new Cluster({ nodes: 2 });
  const create = (name: string, nodeName: string) =>
    cluster.create({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: { nodeName, containers: [{ name, image: 'nginx' }] },
    });
  await cluster.setFaults([{ node: 'node-1' }]);
  await create('far', 'node-1');
  await create('near', 'node-2');
  await cluster.until({ pod: 'near', phase: 'Running' });
  await cluster.sleep('25s');
  expect(cluster.pod('far')?.status?.phase).toBe('Pending');
  expect(cluster.trace.ofActor('kubelet/node-1').filter(({ kind }) => kind === 'kubelet.pod')).toEqual([]);
  const renewed = () =>
    cluster.trace.events.filter(
      (event) => event.kind === 'etcd.put' && event.data.key.endsWith('lease/node-1'),
    );
  expect(renewed()).toEqual([]);
  await cluster.setFaults([]);
  await cluster.until({ pod: 'far', phase: 'Running' });
  await cluster.sleep('10s');
  expect(renewed().length).toBeGreaterThan(0);
});

test('a stopped scheduler starts no cycle until its fault is cleared', async () => {
  const cluster = new Cluster();
  await cluster.setFaults([{ component: 'kube-scheduler' }]);
  await cluster.kubectl('run nginx --image nginx');
  await cluster.sleep('400s');
  expect(secondsOfEvents(cluster, 'cycle.started')).toEqual([]);
  await cluster.setFaults([]);
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  expect(secondsOfEvents(cluster, 'cycle.started')[0]).toBeGreaterThanOrEqual(400);
});

test('a webhook that times out fails the request, unless its failurePolicy is Ignore', async () => {
  const hook = (failurePolicy: 'Fail' | 'Ignore'): MutatingHook => ({
    name: 'add-team.example.com',
    rules: [{ operations: ['CREATE'], resources: ['pods'] }],
    failurePolicy,
    timeoutSeconds: 3,
    review: () => ({ allowed: true }),
  });
  const faults = [{ hook: 'add-team.example.com' }];
  const run = async (failurePolicy: 'Fail' | 'Ignore') => {
    const cluster = new Cluster({ admission: { mutating: [hook(failurePolicy)] }, faults });
    return { ...(await cluster.kubectl('run nginx --image nginx')), seconds: cluster.now / 1_000_000 };
  };
  const failed = await run('Fail');
  expect(failed.stderr).toContain(
    'failed calling webhook "add-team.example.com": failed to call webhook: Post "https://add-team.example.com/?timeout=3s": context deadline exceeded',
  );
  expect(failed.seconds).toBeGreaterThan(3);
  const ignored = await run('Ignore');
  expect(ignored).toMatchObject({ exitCode: 0, stdout: 'pod/nginx created\n' });
  expect(ignored.seconds).toBeGreaterThan(3);
});

test('the same faults at the same times give the same trace', async () => {
  const run = async () => {
    const cluster = new Cluster({ faults: [{ component: 'kube-scheduler' }] });
    await cluster.kubectl('run nginx --image nginx');
    await cluster.sleep('2s');
    await cluster.setFaults([{ node: 'node-1' }, { registry: 'docker.io' }]);
    await cluster.sleep('40s');
    return String(cluster.trace);
  };
  expect(await run()).toBe(await run());
});

test.each<[Fault, RegExp]>([
  [{ node: 'node-9' }, /the nodes are control-plane, node-1, node-2/],
  [{ component: 'scheduler' }, /There's no scheduler to stop or start. Use a name such as kube-scheduler/],
  [
    { nod: 'node-1' } as unknown as Fault,
    /it doesn't name one part of the cluster\. Write \{ node: 'node-1' \}/,
  ],
])(
  'the invalid fault %j gets a helpful error, from setFaults and from the option',
  async (fault, message) => {
    await expect(new Cluster({ nodes: 2 }).setFaults([fault])).rejects.toThrow(message);
    await expect(new Cluster({ nodes: 2, faults: [fault] }).sleep('1s')).rejects.toThrow(message);
  },
);

test('the control plane stops with its machine, and the other nodes keep their Pods', async () => {
  const cluster = new Cluster({ nodes: 2 });
  const pods = async (): Promise<string> => {
    // If a stopped server accepted the connection, a request without a limit would wait forever.
    const { stdout, stderr } = await cluster.kubectl('get pods --request-timeout 5s');
    return stdout + stderr;
  };
  await cluster.kubectl('create deployment web --image nginx');
  await cluster.sleep('30s');
  await cluster.stop('control-plane');
  await cluster.sleep('6m');
  expect(await pods()).toContain('was refused');
  await cluster.stop('kube-apiserver');
  await cluster.start('kube-apiserver');
  expect(await pods()).toContain('was refused');

  await cluster.start('control-plane');
  await cluster.kubectl('scale deployment web --replicas 2');
  await cluster.sleep('3m');
  expect((await pods()).match(/1\/1 +Running +0 /g)).toHaveLength(2);
  expect(await pods()).toMatch(/ 9m3\ds$/m);
  expect((await cluster.kubectl('get nodes')).stdout).not.toContain('NotReady');
});
