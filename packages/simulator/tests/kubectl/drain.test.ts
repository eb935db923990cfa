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
