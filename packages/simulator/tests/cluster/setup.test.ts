/** Tests what a program needs to prepare a cluster for someone else: `endSetup`, its variables, and `registries`. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const kubeconfig = `
clusters: [{ name: c, cluster: { server: 'https://172.18.0.2:6443', certificate-authority: ca.crt } }]
users: [{ name: u, user: { client-certificate: jane.crt, client-key: jane.key } }]
contexts: [{ name: work, context: { cluster: c, user: u } }]
current-context: work`;
const files = {
  'ca.crt': 'subject=CN=kubernetes',
  'work.yaml': kubeconfig,
  'jane.crt': 'subject=CN=jane',
  'jane.key': 'any',
};

test('endSetup marks the trace, and gives later commands its files and variables', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('create namespace shop');
  cluster.endSetup({ files, env: { KUBECONFIG: 'work.yaml' } });
  expect(cluster.trace.events.at(-1)?.kind).toBe('setup.ended');
  expect((await cluster.kubectl('auth whoami')).stdout).toContain('jane');
});

test('endSetup marks the trace before the cluster’s first command, too', async () => {
  const cluster = new Cluster({ nodes: 1 });
  cluster.endSetup();
  await cluster.kubectl('get pods');
  expect(cluster.trace.ofKind('setup.ended')).toHaveLength(1);
});

test('endSetup rejects a misspelled option', () => {
  expect(() => new Cluster().endSetup({ file: {} } as never)).toThrow('Did you mean files?');
});

test.each([
  ['example.org/shop', true],
  ['example.org/library/made-up:1.0', true],
  ['example.org/shop:2.0', false],
  ['example.org/library/nginx', false],
  ['nginx', true],
])('with a list of one registry’s images, %s exists: %s', async (image, exists) => {
  const cluster = new Cluster({ nodes: 1, registries: { 'example.org': ['shop', 'library/made-up:1.0'] } });
  await cluster.run('app', { image });
  await cluster.sleep('10s');
  const { state } = cluster.pod('app')?.status.containerStatuses?.[0] ?? {};
  expect(state).toMatchObject(
    exists ? { running: {} } : { waiting: { message: expect.stringContaining('not found') } },
  );
});
