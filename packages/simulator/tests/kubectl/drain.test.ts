import { expect, test } from 'vitest';
import { Cluster, type ValidatingHook } from '#engine';

test('--ignore-daemonsets also skips a DaemonSet’s Pod that has an emptyDir', async () => {
  const cluster = new Cluster({ nodes: 1 });
  const labels = { app: 'agent' };
  const spec = { containers: [{ name: 'agent', image: 'nginx' }], volumes: [{ name: 'tmp', emptyDir: {} }] };
  await cluster.create({
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name: 'agent' },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  });
  await cluster.sleep('5s');
  const { stdout, stderr } = await cluster.kubectl('drain node-1 --ignore-daemonsets');
  expect(stderr).toContain('Warning: ignoring DaemonSet-managed Pods: default/agent-');
  expect(stdout).toContain('node/node-1 drained');
});

const DENIAL = 'admission webhook "team.example.com" denied the request: ask first';
const evictionError = (name: string): string => `error when evicting pods/"${name}" -n "default": ${DENIAL}`;

test.each([
  ['--force', `[${evictionError('b')}, ${evictionError('c')}]`, 'pod/b\npod/c'],
  // kubectl gives up at b, while a is still terminating.
  ['--force --disable-eviction', DENIAL, 'pod/a\npod/b\npod/c'],
])('a failed drain with %s lists the Pods that are left', async (flags, error, pods) => {
  const hook: ValidatingHook = {
    name: 'team.example.com',
    rules: [
      { operations: ['CREATE'], resources: ['pods/eviction'] },
      { operations: ['DELETE'], resources: ['pods'] },
    ],
    review: ({ name }) => ({ allowed: name === 'a', status: { message: 'ask first' } }),
  };
  const cluster = new Cluster({ nodes: 1, admission: { validating: [hook] } });
  for (const name of ['a', 'b', 'c']) await cluster.kubectl(`run ${name} --image nginx`);
  await cluster.sleep('5s');
  expect((await cluster.kubectl(`drain node-1 ${flags}`)).stderr).toContain(
    `There are pending pods in node "node-1" when an error occurred: ${error}\n${pods}\n` +
      `error: unable to drain node "node-1" due to error: ${error}, continuing command...\n`,
  );
});

async function deployOnOneNode(replicas: number): Promise<Cluster> {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl(`create deployment web --image nginx --replicas ${replicas}`);
  await cluster.sleep('10s');
  return cluster;
}

test('--skip-wait-for-delete-timeout stops waiting for a stuck Pod, and then leaves it out', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl(
    `run web --image nginx --overrides '{"metadata":{"finalizers":["example.com/keep"]}}'`,
  );
  await cluster.sleep('5s');
  expect(await cluster.kubectl('drain node-1 --force --skip-wait-for-delete-timeout 60')).toMatchObject({
    stdout: expect.stringContaining(
      'pod "web" has DeletionTimestamp older than 60 seconds, skipping\nnode/node-1 drained\n',
    ),
    exitCode: 0,
  });
  expect(await cluster.kubectl('drain node-1 --skip-wait-for-delete-timeout 60')).toMatchObject({
    stdout: 'node/node-1 already cordoned\nnode/node-1 drained\n',
    exitCode: 0,
  });
});

test('drain evicts the Pods of every page of --chunk-size', async () => {
  const cluster = await deployOnOneNode(3);
  expect((await cluster.kubectl('drain node-1 --chunk-size 1')).stdout.match(/ evicted/g)).toHaveLength(3);
});

test('a blocked drain only notices its timeout at the next attempt', async () => {
  const cluster = await deployOnOneNode(1);
  await cluster.kubectl('create pdb web --selector app=web --min-available 1');
  await cluster.sleep('2s');
  const { stdout, stderr } = await cluster.kubectl('drain node-1 --timeout 3000ms');
  expect(stdout.match(/evicting pod/g)).toHaveLength(2);
  expect(stderr).toMatch(/global timeout reached: 3s\n$/);
});

test('drain checks --pod-selector before it cordons the node', async () => {
  expect(await new Cluster().kubectl("drain node-1 --pod-selector 'a b'")).toMatchObject({
    stdout: '',
    stderr: 'error: --pod-selector=<pod_selector> must be a valid label selector\n',
  });
});

test('drain waits for a Pod in a terminating namespace, which refuses evictions', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('create namespace old');
  await cluster.kubectl('create deployment web -n old --image busybox -- sleep 3600');
  await cluster.sleep('10s');
  await cluster.kubectl('delete namespace old --wait=false');
  expect(await cluster.kubectl('drain node-1')).toMatchObject({
    stdout: expect.stringMatching(/ evicted\nnode\/node-1 drained\n$/),
    stderr: expect.stringContaining('from terminating namespace "old" (will retry after 5s)'),
  });
});
