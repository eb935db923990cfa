/**
 * Tests `kubectl exec` and `logs` where golden/recordings/streams has no recording: the trace, power
 * failures, and images that we couldn't pull.
 */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const CLOCK = "sh -c 'while true; do echo tick; sleep 1; done'";

async function running(image: string): Promise<Cluster> {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl(`run app --image ${image}`);
  await cluster.until({ pod: 'app', settled: true });
  return cluster;
}

test('the trace has each call to the kubelet, its stream, and the log that was read', async () => {
  const cluster = await running('nginx');
  await cluster.kubectl("exec app -- sh -c 'echo hi > /proc/1/fd/1; exit 3'");
  await cluster.kubectl('logs app --tail 2');
  const { trace } = cluster;
  const calls = trace.ofKind('kubelet.called').map(({ data }) => data);
  expect(calls).toMatchObject([
    {
      address: '172.18.0.3:10250',
      path: '/exec/default/app/app',
      protocol: 'WebSocket',
      outcome: 'connected',
    },
    { path: '/containerLogs/default/app/app', protocol: 'HTTPS' },
  ]);
  const responses = trace
    .ofKind('response.sent')
    .filter(({ data }) => calls.some(({ request }) => request === data.request));
  expect(responses.map(({ data }) => data.status)).toEqual([101, 200]);
  expect(trace.ofKind('stream.closed')).toMatchObject([
    { data: { request: calls[0]?.request, exitCode: 3 } },
  ]);
  const read = trace.ofKind('log.read')[0]?.data;
  expect([read?.sent, read?.log?.lastLines.at(-1)]).toEqual([2, 'hi']);
});

test.each([
  ['stays off', false, 'i/o timeout'],
  ['comes back', true, 'unexpected EOF'],
])(
  'kubectl exec fails with a connection error if the node loses power and %s',
  async (_name, comesBack, error) => {
    const cluster = await running('nginx');
    const command = cluster.kubectl(`exec app -- ${CLOCK}`);
    await cluster.sleep('1500ms');
    await cluster.stop('node-1');
    await cluster.sleep('5s');
    if (comesBack) await cluster.start('node-1');
    expect(await command).toMatchObject({
      stdout: 'tick\ntick\n',
      stderr: expect.stringContaining(error),
      exitCode: 1,
    });
  },
);

test('an exec stream survives if an unreachable node returns before the timeout', async () => {
  const cluster = await running('nginx');
  const command = cluster.kubectl("exec app -- sh -c 'sleep 90; echo done'");
  await cluster.sleep('1s');
  await cluster.setFaults([{ node: 'node-1' }]);
  await cluster.sleep('5s');
  await cluster.setFaults([]);
  expect(await command).toMatchObject({ stdout: 'done\n', exitCode: 0 });
});

test('nginx’s startup log survives a power failure, and a stopped containerd', async () => {
  for (const part of ['node-1', 'containerd/node-1']) {
    const cluster = await running('nginx');
    await cluster.stop(part);
    await cluster.sleep('1s');
    if (part === 'node-1') await cluster.start(part);
    expect((await cluster.ssh('node-1', 'cat /var/log/pods/*/app/0.log')).stdout).toContain(
      'start worker process',
    );
  }
});

test('logs -f continues in the new file after the log file is removed', async () => {
  const cluster = await running('nginx');
  const command = cluster.kubectl('logs app -f --tail 0', { interruptAfter: '20s' });
  await cluster.sleep('1s');
  await cluster.ssh('node-1', 'rm /var/log/pods/*/app/0.log');
  await cluster.sleep('12s');
  await cluster.kubectl('exec app -- curl -sI localhost');
  expect((await command).stdout).toContain('HEAD /');
});

test.each([
  ['gcr.io/distroless/static', 1],
  ['registry.k8s.io/coredns/coredns:v1.14.2', 1],
  ['registry.k8s.io/kube-scheduler:v1.36.4', 1],
  ['traefik/whoami', 1],
  ['gcr.io/distroless/static:debug', 0],
])('in the image %s, kubectl exec of sh or ls exits with %i', async (image, exitCode) => {
  const cluster = await running(image);
  const stderr = expect.stringMatching(exitCode ? /not found in \$PATH|no such file/ : /^$/);
  for (const command of ['sh -c true', '/bin/sh -c true', 'ls'])
    expect(await cluster.kubectl(`exec app -- ${command}`)).toMatchObject({ exitCode, stderr });
});
