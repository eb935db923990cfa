import { expect, test } from 'vitest';
import { Cluster } from '#engine';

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
