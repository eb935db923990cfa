/** Tests the order in which containers start and stop, restart back-off, and grace periods. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { containerOf, createPod, nginx, output, shellContainer, transitionsTo } from './pods.ts';

const gracefulScript = 'trap "echo got TERM; sleep 3; exit 0" TERM; while true; do sleep 1; done';
const rule = (action: string) => ({
  restartPolicy: 'Never',
  restartPolicyRules: [{ action, exitCodes: { operator: 'In', values: [42] } }],
});
const data = { volumeMounts: [{ name: 'data', mountPath: '/data' }] };
const volumes = [{ name: 'data', emptyDir: {} }];
const startOrder = (cluster: Cluster): string[] =>
  transitionsTo(cluster, 'running').map(({ container }) => container);
const restartDelays = (cluster: Cluster): number[] => {
  const ends = transitionsTo(cluster, 'exited');
  return transitionsTo(cluster, 'running')
    .slice(2)
    .map(({ seconds }, index) => seconds - (ends[index]?.seconds ?? 0));
};

test('CrashLoopBackOff waits 10, 20, … 300 seconds, and old containers are removed', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'crash', { containers: [shellContainer('app', 'echo oops; exit 1')] });
  await cluster.sleep('20m');
  for (const [index, least] of [0, 10, 20, 40, 80, 160, 300, 300].entries()) {
    expect(restartDelays(cluster)[index]).toBeGreaterThanOrEqual(least);
    expect(restartDelays(cluster)[index]).toBeLessThan(least + Math.min(least, 60) / 2 + 2);
  }
  expect(await output(cluster, 'logs crash')).toBe('oops\n');
  expect(
    cluster.trace.ofKind('cri.called').filter(({ data }) => data.method === 'RemoveContainer').length,
  ).toBeGreaterThan(5);
});

test('a container that has run for ten minutes is restarted right away', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'slow', { containers: [shellContainer('app', 'sleep 610; exit 1')] });
  await cluster.sleep('21m');
  expect(restartDelays(cluster).map((seconds) => seconds < 2)).toEqual([true, true]);
});

test.each([
  ['Restart', ['pause', 'setup', 'app', 'other', 'app']],
  ['RestartAllContainers', ['pause', 'setup', 'app', 'other', 'setup', 'app', 'other']],
])('a restart rule with the action %s starts the containers in the expected order', async (action, order) => {
  const cluster = new Cluster({ nodes: 1 });
  const failsOnce = 'sleep 2; test -f /data/ran && exit 0; touch /data/ran; exit 42';
  await createPod(cluster, 'job', {
    restartPolicy: 'Never',
    initContainers: [shellContainer('setup', 'true')],
    containers: [
      shellContainer('app', failsOnce, { ...data, ...rule(action) }),
      shellContainer('other', 'sleep 10'),
    ],
    volumes,
  });
  await cluster.until({ pod: 'job', phase: 'Succeeded' });
  expect(startOrder(cluster)).toEqual(order);
  expect(containerOf(cluster, 'job')?.restartCount).toBe(1);
});

test('a sidecar that keeps crashing does not hold up the restart of a container', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'pair', {
    initContainers: [shellContainer('side', 'sleep 2', { restartPolicy: 'Always' })],
    containers: [shellContainer('app', 'sleep 8'), nginx],
  });
  await cluster.sleep('13s');
  expect(startOrder(cluster)).toEqual(['pause', 'side', 'app', 'web', 'side', 'app']);
});

test('when pause dies, the Pod gets a new sandbox and address, and its init containers run again', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'web', { initContainers: [shellContainer('setup', 'true')], containers: [nginx] });
  await cluster.until({ pod: 'web', condition: 'Ready' });
  await cluster.ssh('node-1', 'kill -9 $(pidof pause)');
  await cluster.sleep('8s');
  expect(startOrder(cluster)).toEqual(['pause', 'setup', 'web', 'pause', 'setup', 'web']);
  expect(await output(cluster, 'get pod web -o wide')).toMatch(/1\/1 +Running +1 .*10.244.1.3/);
  expect(await output(cluster, 'get events')).toContain('SandboxChanged');
});

test.each([
  ['ends after SIGTERM', gracefulScript, '', { exitCode: 0, endsAfter: 4, goneAfter: 5 }],
  ['ignores SIGTERM', 'sleep 600', '', { exitCode: 137, endsAfter: 30, goneAfter: 31 }],
  ['gets less time', 'sleep 600', '--grace-period=5', { exitCode: 137, endsAfter: 5, goneAfter: 6 }],
  ['is deleted by force', 'sleep 600', '--force', { exitCode: 137, endsAfter: 2, goneAfter: 0 }],
])(
  'a deleted Pod whose program %s ends at the expected time',
  async (_, script, flags, { exitCode, endsAfter, goneAfter }) => {
    const cluster = new Cluster({ nodes: 1 });
    await createPod(cluster, 'app', { containers: [shellContainer('app', script)] });
    await cluster.until({ pod: 'app', condition: 'Ready' });
    const from = cluster.now / 1e6;
    await cluster.kubectl(`delete pod app ${flags}`);
    expect(Math.abs(cluster.now / 1e6 - from - goneAfter)).toBeLessThan(1);
    await cluster.sleep('3s');
    const [end] = transitionsTo(cluster, 'exited');
    expect(end?.exitCode).toBe(exitCode);
    expect((end?.seconds ?? 0) - from).toBeCloseTo(endsAfter, 0);
  },
);

test('a sidecar gets SIGTERM with the rest of the grace period after a preStop hook', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'pair', {
    initContainers: [shellContainer('side', gracefulScript, { restartPolicy: 'Always' })],
    containers: [{ ...nginx, lifecycle: { preStop: { sleep: { seconds: 10 } } } }],
  });
  await cluster.until({ pod: 'pair', condition: 'Ready' });
  await cluster.kubectl('delete pod pair --wait=false');
  const { stdout } = await cluster.kubectl('logs -f pair -c side', { interruptAfter: '20s' });
  expect(stdout).toBe('got TERM\n');
  const stops = cluster.trace.ofKind('cri.called').filter(({ data }) => data.method === 'StopContainer');
  expect(stops.map(({ data }) => data.request)).toMatchObject([{ timeout: '20' }, { timeout: '20' }]);
});

test('logs --previous fails once the restarted container has exited too', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'crash', { containers: [shellContainer('app', 'echo oops; sleep 5; exit 1')] });
  await cluster.sleep('10s');
  expect(await output(cluster, 'logs crash --previous')).toBe('oops\n');
  await cluster.sleep('6s');
  expect(await output(cluster, 'logs crash')).toBe('oops\n');
  expect(await output(cluster, 'logs crash --previous')).toMatch(/^unable to retrieve container logs for /);
});

test('in a quick crash loop, logs --previous fails during Error, and works during CrashLoopBackOff', async () => {
  // As on a real node, CrashLoopBackOff only lasts once the back-off is longer than the time between syncs.
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'crash', { containers: [shellContainer('app', 'echo oops; exit 1')] });
  await cluster.sleep('70s');
  expect(await output(cluster, 'get pod crash')).toContain(' Error ');
  expect(await output(cluster, 'logs crash --previous')).toMatch(/^unable to retrieve container logs for /);
  await cluster.sleep('230s');
  expect(await output(cluster, 'get pod crash')).toContain(' CrashLoopBackOff ');
  expect(await output(cluster, 'logs crash --previous')).toBe('oops\n');
});

test('with --maximum-dead-containers-per-container=2, logs --previous works after a second exit', async () => {
  const cluster = new Cluster({ nodes: 1 });
  const flags = 'KUBELET_KUBEADM_ARGS=--maximum-dead-containers-per-container=2';
  await cluster.ssh('node-1', `echo ${flags} > /var/lib/kubelet/kubeadm-flags.env`);
  await createPod(cluster, 'crash', { containers: [shellContainer('app', 'echo oops; sleep 5; exit 1')] });
  await cluster.sleep('16s');
  expect(await output(cluster, 'logs crash --previous')).toBe('oops\n');
});
