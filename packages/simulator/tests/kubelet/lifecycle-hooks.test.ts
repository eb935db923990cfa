/** Tests cases of postStart and preStop hooks that no recording of a real cluster covers. */
import { expect, test } from 'vitest';
import type { Lifecycle, Pod } from '../../src/api/generated/core-v1.ts';
import { Cluster } from '../../src/index.ts';
import { boundPod, TestNode } from './node.ts';

async function runAndDelete(lifecycle: Lifecycle, graceSeconds: number): Promise<TestNode> {
  const node = new TestNode(['nginx']);
  await node.run(async () => {
    node.server.put(
      boundPod('nginx', (pod: Pod) => {
        for (const container of pod.spec.containers) container.lifecycle = lifecycle;
      }),
    );
    await node.sim.sleep('4s');
    node.server.markDeleted('nginx', graceSeconds);
    await node.sim.sleep('20s');
  });
  return node;
}

const timeouts = (node: TestNode): string[] =>
  node.trace
    .ofKind('cri.called')
    .flatMap(({ data }) =>
      data.method === 'StopContainer' ? [(data.request as { timeout: string }).timeout] : [],
    );

const reasons = (node: TestNode): string[] =>
  node.server.requests.flatMap(({ method, path, body }) =>
    method === 'POST' && path.endsWith('/events') ? [(body as { reason: string }).reason] : [],
  );

test('a preStop hook’s duration counts against the grace period', async () => {
  const node = await runAndDelete({ preStop: { exec: { command: ['sleep', '3'] } } }, 30);
  expect(timeouts(node)).toEqual(['27']);
  expect(node.server.pods.size).toBe(0);
});

test('a preStop sleep hook waits without running a command in the container', async () => {
  const node = await runAndDelete({ preStop: { sleep: { seconds: 4 } } }, 30);
  expect(timeouts(node)).toEqual(['26']);
  expect(node.criMethods).not.toContain('ExecSync');
});

test('a preStop hook is cut off at the grace period, and SIGTERM still gets two seconds', async () => {
  const node = await runAndDelete({ preStop: { exec: { command: ['sleep', '600'] } } }, 5);
  expect(timeouts(node)).toEqual(['2']);
  expect(node.server.pods.size).toBe(0);
});

test('a failed preStop hook gets an Event, and the container still stops', async () => {
  const node = await runAndDelete({ preStop: { exec: { command: ['false'] } } }, 30);
  expect(reasons(node)).toContain('FailedPreStopHook');
  expect(timeouts(node)).toEqual(['30']);
});

test('an httpGet hook’s request appears in the container’s log', async () => {
  const cluster = new Cluster();
  const lifecycle = { postStart: { httpGet: { path: '/started', port: 80 } } };
  const containers = [{ name: 'web', image: 'nginx', lifecycle }];
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { containers },
  } as Pod);
  await cluster.sleep('5s');
  expect((await cluster.kubectl('logs web')).stdout).toMatch(
    /"GET \/started HTTP\/1.1" 404 .* "kube-lifecycle\/1.36"/,
  );
});

test('restartPolicyRules restart a container only for the listed exit codes', async () => {
  const cluster = new Cluster();
  const restartPolicyRules = [{ action: 'Restart', exitCodes: { operator: 'In', values: [42] } }];
  const container = (name: string, code: number) => ({
    ...{ name, image: 'busybox', restartPolicy: 'Never', restartPolicyRules },
    command: ['sh', '-c', `exit ${code}`],
  });
  const spec = { restartPolicy: 'Always', containers: [container('again', 42), container('once', 1)] };
  await cluster.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec } as Pod);
  await cluster.sleep('8s');
  const restarts = cluster.pod('web')?.status.containerStatuses?.map(({ restartCount }) => restartCount > 0);
  expect(restarts).toEqual([true, false]);
});
