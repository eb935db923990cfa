/** Tests the API server's limits on the size and number of objects. */
import { expect, test, vi } from 'vitest';
import { Cluster } from '#engine';
import { WatchCache } from '../../src/apiserver/watch-cache.ts';
import { RandomStream } from '../../src/sim/random.ts';

const pod = (value: string): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'big' },
    spec: { containers: [{ name: 'web', image: 'nginx', env: [{ name: 'A', value }] }] },
  });

test.each([
  ['etcdserver: request is too large', 'x', 1_700_000],
  ['etcdserver: request is too large', '€', 550_000],
  ['trying to send message larger than max', 'x', 2_500_000],
  ['Request entity too large: limit is 3145728', 'x', 3_300_000],
])(
  'a Pod is rejected with "%s" if it repeats %s %i times',
  { tags: ['slow'] },
  async (message, character, count) => {
    const { stderr } = await new Cluster().kubectl('create -f -', { stdin: pod(character.repeat(count)) });
    expect(stderr).toContain(message);
  },
);

test("JSON escapes don't count toward the size limit, because etcd gets protobuf", async () => {
  const { stdout } = await new Cluster().kubectl('create -f -', { stdin: pod('"'.repeat(900_000)) });
  expect(stdout).toBe('pod/big created\n');
});

test("a small patch can't make an object too large", { tags: ['slow'] }, async () => {
  const cluster = new Cluster();
  await cluster.kubectl('create -f -', { stdin: pod('x'.repeat(1_500_000)) });
  const { stderr } = await cluster.kubectl(`annotate pod big a=${'x'.repeat(100_000)}`);
  expect(stderr).toContain('etcdserver: request is too large');
});

test('with 10,000 Pods, the next one is refused, but other kinds still work', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('get pods');
  const size = vi.spyOn(WatchCache.prototype, 'size', 'get').mockReturnValue(10_000);
  const [run, create] = [
    await cluster.kubectl('run web --image nginx'),
    await cluster.kubectl('create cm a'),
  ];
  size.mockRestore();
  expect(run.stderr).toContain(
    `pods "web" is forbidden: this simulated cluster can't hold more than 10000 pods.`,
  );
  expect(create.exitCode).toBe(0);
});

test('generateName retries if the generated name is taken', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('create configmap a-bbbbb');
  const suffix = vi
    .spyOn(RandomStream.prototype, 'suffix')
    .mockReturnValueOnce('bbbbb')
    .mockReturnValueOnce('ccccc');
  const stdin = '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"generateName": "a-"}}';
  const { stdout } = await cluster.kubectl('create -f -', { stdin });
  suffix.mockRestore();
  expect(stdout).toBe('configmap/a-ccccc created\n');
});
