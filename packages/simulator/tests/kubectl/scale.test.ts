import { expect, test } from 'vitest';
import { Cluster } from '#engine';

test('kubectl scale --replicas=0 --timeout waits until no replica is left', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('create deployment web --image nginx');
  await cluster.sleep('2s');
  await cluster.stop('kube-controller-manager');
  const command = 'scale deployment web --replicas=0 --timeout=30s';
  expect((await cluster.kubectl(command)).stderr).toContain('timed out waiting for "web" to be synced');
  await cluster.start('kube-controller-manager');
  expect((await cluster.kubectl(command)).stdout).toBe('deployment.apps/web scaled\n');
});
