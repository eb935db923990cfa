/** Tests resource limits, eviction, and resizing a running Pod. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { containerOf, createPod, nginx, output, shellContainer } from './pods.ts';

test('a node that is low on memory evicts the Pod that uses more than it requested', async () => {
  const cluster = new Cluster({ nodes: [{ name: 'small', memory: '1Gi' }] });
  const using = (bytes: string, memory: string) => ({
    containers: [
      {
        name: 'app',
        image: 'polinux/stress',
        command: ['stress', '--vm', '1', '--vm-bytes', bytes],
        resources: { requests: { memory } },
      },
    ],
  });
  await createPod(cluster, 'honest', using('600M', '700Mi'));
  await createPod(cluster, 'greedy', using('350M', '100Mi'));
  await cluster.sleep('30s');
  expect(await output(cluster, 'get pods')).toMatch(/honest +1\/1 +Running/);
  expect(cluster.pod('greedy')?.status).toMatchObject({
    phase: 'Failed',
    reason: 'Evicted',
    message: expect.stringMatching(/^The node was low on resource: memory.* request is 100Mi/),
    conditions: expect.arrayContaining([expect.objectContaining({ type: 'DisruptionTarget' })]),
  });
  expect(cluster.node('small')?.spec.taints).toMatchObject([{ key: 'node.kubernetes.io/memory-pressure' }]);
  await cluster.sleep('5m');
  expect(cluster.node('small')?.spec.taints ?? []).toEqual([]);
});

test.each(['seq 1000', 'head -c 2097152 /dev/zero'])(
  'a Pod is evicted if %s fills its emptyDir',
  async (writer) => {
    const cluster = new Cluster({ nodes: 1 });
    await createPod(cluster, 'writer', {
      containers: [
        shellContainer('app', `${writer} > /data/numbers; sleep 600`, {
          volumeMounts: [{ name: 'data', mountPath: '/data' }],
        }),
      ],
      volumes: [{ name: 'data', emptyDir: { sizeLimit: '1Ki' } }],
    });
    await cluster.until({ pod: 'writer', phase: 'Failed' });
    expect(cluster.pod('writer')?.status.message).toBe(
      'Usage of EmptyDir volume "data" exceeds the limit "1Ki". ',
    );
  },
);

test.each([
  ['NotRequired', 0],
  ['RestartContainer', 1],
])('a resize with %s waits for room on the node', async (restartPolicy, restartCount) => {
  const cluster = new Cluster({ nodes: 1 });
  const containers = [
    {
      ...nginx,
      resources: { requests: { cpu: '2' } },
      resizePolicy: [{ resourceName: 'cpu', restartPolicy }],
    },
  ];
  for (const name of ['web', 'other']) await createPod(cluster, name, { containers });
  await cluster.sleep('3s');
  const resources = { requests: { cpu: '3' } };
  await cluster.kubectl(
    `patch pod web --subresource resize -p '${JSON.stringify({ spec: { containers: [{ name: 'web', resources }] } })}'`,
  );
  await cluster.sleep('2s');
  expect(cluster.pod('web')?.status.conditions?.[0]).toMatchObject({
    type: 'PodResizePending',
    reason: 'Deferred',
  });
  expect(containerOf(cluster, 'web')?.resources).toEqual({ requests: { cpu: '2' } });
  await cluster.kubectl('delete pod other');
  await cluster.sleep('12s');
  expect(containerOf(cluster, 'web')).toMatchObject({ resources, restartCount, ready: true });
  expect(JSON.stringify(cluster.pod('web')?.status.conditions)).not.toContain('Resize');
});

test.each([
  [5, undefined],
  [15, 'Container app exceeded its local ephemeral storage limit "10Mi". '],
  [25, 'Pod ephemeral local storage usage exceeds the total limit of containers 20Mi. '],
])('writing %i MiB with an ephemeral-storage limit gives the message %j', async (count, message) => {
  const cluster = new Cluster({ nodes: 1 });
  const resources = { limits: { 'ephemeral-storage': '10Mi' } };
  await createPod(cluster, 'writer', {
    containers: [
      shellContainer('app', `dd if=/dev/zero of=/tmp/big bs=1M count=${count}; sleep 600`, { resources }),
      { ...nginx, resources },
    ],
  });
  await cluster.sleep('30s');
  expect(cluster.pod('writer')?.status.message).toBe(message);
});

test('a resize to a lower memory limit waits until usage drops below it', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'app', {
    containers: [
      shellContainer(
        'app',
        'dd if=/dev/zero of=/dev/shm/big bs=1M count=40; sleep 30; rm /dev/shm/big; sleep 600',
        {
          resources: { requests: { memory: '16Mi' }, limits: { memory: '128Mi' } },
        },
      ),
    ],
  });
  await cluster.sleep('5s');
  await cluster.kubectl(
    `patch pod app --subresource resize -p '{"spec":{"containers":[{"name":"app","resources":{"limits":{"memory":"24Mi"}}}]}}'`,
  );
  await cluster.sleep('20s');
  expect(cluster.pod('app')?.status.conditions?.[0]).toMatchObject({
    type: 'PodResizeInProgress',
    reason: 'Error',
    message: expect.stringContaining('container "app" memory limit (25165824) below current usage'),
  });
  await cluster.sleep('30s');
  expect(containerOf(cluster, 'app')).toMatchObject({
    restartCount: 0,
    resources: { limits: { memory: '24Mi' } },
  });
  expect(await output(cluster, 'events')).toMatch(
    /ResizeStarted.*\n.*Warning +ResizeError.*\n.*ResizeCompleted/,
  );
});

test('a busy loop gets no more CPU time than its limit', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'busy', {
    containers: [shellContainer('app', 'while true; do :; done', { resources: { limits: { cpu: '100m' } } })],
  });
  await cluster.until({ pod: 'busy', phase: 'Running' });
  await cluster.sleep('20s');
  const [, used] = (await output(cluster, 'exec busy -- cat /sys/fs/cgroup/cpu.stat')).split(' ');
  expect(Number(used) / 1e6).toBeCloseTo(2, 1);
});

test('stat says that a container has cgroup v2', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'web', { containers: [nginx] });
  await cluster.until({ pod: 'web', phase: 'Running' });
  expect(await output(cluster, 'exec web -- stat -fc %T /sys/fs/cgroup/ /etc')).toBe(
    'cgroup2fs\noverlayfs\n',
  );
});

test('an evicted Pod gets the phase Succeeded if its containers exit with 0', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'writer', {
    containers: [
      shellContainer('app', 'head -c 2097152 /dev/zero > /tmp/big; trap "exit 0" TERM; sleep 600 & wait', {
        resources: { limits: { 'ephemeral-storage': '1Mi' } },
      }),
    ],
  });
  await cluster.sleep('30s');
  expect(await output(cluster, 'events')).toContain('Evicted');
  expect(cluster.pod('writer')?.status).toMatchObject({ phase: 'Succeeded' });
  expect(cluster.pod('writer')?.status.reason).toBeUndefined();
});
