/**
 * Tests the shell on the page "Your cluster", and its notes on how the compact control plane differs from
 * Kubernetes.
 */
import { expect, test } from 'vitest';
import { runCourseLine } from '../../src/compact/driver/course-commands.ts';
import { replicaSet } from '../../src/compact/driver/manifests.ts';
import { startCluster, type Terminal } from '../../src/compact/driver/terminal.ts';

async function clusterAfter(lines: string[]): Promise<Terminal> {
  const cluster = await startCluster({ shell: runCourseLine, files: { 'web.yaml': [replicaSet('web', 2)] } });
  for (const line of ['kubectl apply -f web.yaml', ...lines]) await cluster.type(line);
  return cluster;
}

test.each([
  ['get pods', false, /web-2 +Running/],
  ['k get pods', false, /web-2 +Running/],
  ['help', false, /start kubelet/],
  ['clear', false, /^$/],
  ['ls', true, /Type help/],
  ['start scheduler', true, /already running/],
  ['kubectl edit rs web', true, /^There's no editor/],
  ['create deployment shop --image nginx', true, /only has Pods.*three kinds/],
  ['create ns shop', true, /only has Pods.*three kinds/],
  ['create configmap shop', true, /only has Pods.*three kinds/],
  ['drain node-1', true, /name an owner/],
  ['delete rs web', false, /Pods stay/],
  ['scale rs web --replicas 0; delete rs web', false, /deleted from default namespace$/],
  ['apply -f web.yaml', false, /unchanged.*set image/],
  ['taint node node-1 a=b:NoSchedule; taint node node-1 c=d:NoSchedule', false, /tainted/],
])('the shell gives the expected output and status for “%s”', async (lines, hasFailed, expected) => {
  const { printed = [], note, failed } = (await clusterAfter(lines.split('; '))).typed.at(-1) ?? {};
  expect([...printed, note?.words].join('')).toMatch(expected);
  expect(failed).toBe(hasFailed);
});

test('starting a kubelet adds its node, or restores a deleted one', async () => {
  const cluster = await clusterAfter(['delete node node-1', 'start kubelet node-1', 'start kubelet node-3']);
  const { entries } = await cluster.type('scale rs web --replicas 9');
  expect(entries.filter(({ kind }) => kind !== 'write')).toEqual([]);
  expect(cluster.objects('Pod').filter(({ status }) => status?.phase === 'Running')).toHaveLength(9);
});

test('a custom controller can update each kind, and a stale update changes nothing', async () => {
  const cluster = await clusterAfter([]);
  const { api } = cluster.start('custom', async () => {});
  for (const object of cluster.store.list())
    for (const by of ['Ana', 'Ben'])
      await api.update({ ...object, metadata: { ...object.metadata, annotations: { by } } });
  expect(cluster.store.list().map(({ metadata }) => metadata.annotations?.['by'])).toEqual(
    Array(5).fill('Ana'),
  );
});
