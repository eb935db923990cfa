/** Eviction, and resizing a running Pod. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { containerOf, createPod, nginx, output, shell } from './pods.ts';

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
        shell('app', `${writer} > /data/numbers; sleep 600`, {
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
