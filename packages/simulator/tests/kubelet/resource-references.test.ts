/** Tests which limit a `resourceFieldRef` resolves to, in a variable and in a downward API volume. */
import { expect, test } from 'vitest';
import type { Cluster } from '#engine';
import { quantityValue } from '../../src/api/quantities.ts';
import { createClusterWith, eventsAbout } from '../controllers/test-cluster.ts';

const limited = (memory?: string) => memory && { resources: { limits: { memory } } };
const container = (name: string, memory?: string, seconds = '1000') => ({
  name,
  image: 'busybox',
  command: ['sleep', seconds],
  ...limited(memory),
});
const reference = (containerName: string) => ({
  resourceFieldRef: { containerName, resource: 'limits.memory', divisor: '1Mi' },
});

/**
 * Starts a Pod with a Pod-level limit of 500Mi. For each container name in `variables` or `files`, the
 * container `main` gets a variable or a file with that container's memory limit.
 */
async function startPod(variables: readonly string[], files: readonly string[]): Promise<Cluster> {
  const env = variables.map((name, index) => ({ name: `V${index}`, valueFrom: reference(name) }));
  const spec = {
    ...limited('500Mi'),
    initContainers: [container('init', '64Mi', '0'), container('bare-init', undefined, '0')],
    containers: [
      { ...container('main'), env, volumeMounts: [{ name: 'info', mountPath: '/info' }] },
      container('other', '256Mi'),
      container('zero', '0'),
    ],
    volumes: [{ name: 'info', downwardAPI: { items: files.map((path) => ({ path, ...reference(path) })) } }],
  };
  const cluster = await createClusterWith(
    JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec }),
  );
  await cluster.sleep('30s');
  return cluster;
}

test.each([
  ['', '500'],
  ['main', '500'],
  ['zero', '500'],
  ['other', '256'],
  ['init', '64'],
  ['bare-init', '0'],
])('a limits.memory variable with the containerName "%s" has the value %s', async (name, value) => {
  const cluster = await startPod([name], []);
  expect((await cluster.kubectl('exec web -- printenv V0')).stdout).toBe(`${value}\n`);
});

test('a limits.memory file has the container’s limit, and falls back to the node’s memory', async () => {
  const names = ['other', 'init', 'main', 'zero', 'bare-init'];
  const cluster = await startPod([], names);
  const node = await cluster.kubectl('get node node-1 -o jsonpath={.status.allocatable.memory}');
  const ofNode = Math.ceil(quantityValue(node.stdout) / 2 ** 20);
  const { stdout } = await cluster.kubectl(
    `exec web -- sh -c 'echo ${names.map((name) => `$(cat /info/${name})`).join(' ')}'`,
  );
  expect(stdout).toBe(`256 64 ${ofNode} ${ofNode} ${ofNode}\n`);
});

test('an unknown containerName in a variable keeps the container from being created', async () => {
  const cluster = await startPod(['old'], []);
  expect(cluster.pod('web')?.status.containerStatuses?.[0]?.state?.waiting).toEqual({
    reason: 'CreateContainerConfigError',
    message: 'container old not found',
  });
});

test.each([
  [['a'], 'container a not found'],
  [['a', 'b'], '[container a not found, container b not found]'],
])(
  'a downward API volume that refers to the unknown containers %j fails to mount',
  async (names, message) => {
    expect(eventsAbout(await startPod([], names), 'Pod')).toContain(
      `FailedMount: MountVolume.SetUp failed for volume "info" : ${message}`,
    );
  },
);
