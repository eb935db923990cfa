/** Checks that watches end on a timeout or a restart, and that the components reopen them. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

test('the scheduler’s watch ends after 5 to 10 minutes, and the next one misses nothing', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.sleep('601s');
  const opened = cluster.trace
    .ofKind('watch.opened')
    .find(({ data }) => data.watcher === 'system:kube-scheduler' && data.path === '/api/v1/pods');
  expect(opened?.at).toBeGreaterThanOrEqual(300e6);
  expect(opened?.data.resourceVersion).toMatch(/^\d+$/);
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' }, { deadline: '3s' });
});

test('a restart of the API server ends every watch', async () => {
  const cluster = new Cluster();
  const watch = await cluster.watch('/api/v1/pods');
  await cluster.stop('kube-apiserver');
  await cluster.sleep('2s');
  await cluster.start('kube-apiserver');
  await cluster.kubectl('create deployment web --image nginx');
  expect((await cluster.kubectl('rollout status deployment web --timeout 1m')).stdout).toContain(
    'successfully',
  );
  expect([watch.ended, watch.events]).toEqual([true, []]);
  expect(cluster.trace.ofKind('watch.closed').map(({ data }) => data.watcher)).toContain(
    'system:kube-scheduler',
  );
});
