/** Tests that controllers, which load on demand, also act on the cluster's initial state. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

test("a NoExecute taint from the cluster's options evicts a Pod when its toleration ends", async () => {
  const taint = { key: 'leaving', value: 'soon', effect: 'NoExecute' } as const;
  const cluster = new Cluster({ nodes: [{ name: 'spot', taints: [taint] }] });
  const spec = { tolerations: [{ ...taint, tolerationSeconds: 30 }] };
  await cluster.kubectl(`run batch --image nginx --overrides '${JSON.stringify({ spec })}'`);
  await cluster.sleep('25s');
  expect((await cluster.kubectl('get pod batch')).stdout).toContain('Running');
  await cluster.sleep('15s');
  expect((await cluster.kubectl('get pod batch')).stderr).toContain('not found');
});

test('a node that is cordoned from the start gets its taint', async () => {
  const cluster = new Cluster({ nodes: [{ name: 'full', unschedulable: true }] });
  await cluster.sleep('1s');
  const { stdout } = await cluster.kubectl('get node full -o jsonpath={.spec.taints[*].key}');
  expect(stdout).toBe('node.kubernetes.io/unschedulable');
});
