/**
 * Tests that a scheduler comparison fills in the fields that the cluster file implies, and invents no others.
 */
import { expect, test } from 'vitest';
import { compareSchedulers, type NodeInfo, type ReadonlyPod } from '#engine';
import { containers, fileOf, node, pod } from './objects.ts';

const owner = (kind: string, name: string, spec = {}): object => ({
  kind,
  metadata: { name },
  spec: { template: { spec: { containers: containers(0.1) } }, ...spec },
});

const seen = new Map<string | undefined, ReadonlyPod>();
function filter(arriving: ReadonlyPod, { pods }: NodeInfo): undefined {
  for (const each of [arriving, ...pods]) seen.set(each.metadata.name, each);
}
const { nodes } = await compareSchedulers({
  cluster: fileOf([
    node('a1'),
    node('a2', { taints: [{ key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' }] }),
    owner('StatefulSet', 'db', { replicas: 2, serviceName: 'data' }),
    owner('Job', 'sum', { parallelism: 2, completions: 2, completionMode: 'Indexed' }),
    owner('DaemonSet', 'agent'),
    pod(
      'old',
      { containers: [{ name: 'c', livenessProbe: 'half typed' }] },
      { creationTimestamp: '2020-01-01T00:00:00Z' },
    ),
  ]),
  scheduler: { plugins: [{ plugin: { name: 'Mine', filter } }] },
  days: 1,
});

test('Pods get their controller’s labels and the API server’s defaults', () => {
  expect(seen.get('db-1')).toMatchObject({
    metadata: {
      labels: { 'apps.kubernetes.io/pod-index': '1', 'statefulset.kubernetes.io/pod-name': 'db-1' },
    },
    spec: { hostname: 'db-1', subdomain: 'data', restartPolicy: 'Always', serviceAccountName: 'default' },
  });
  expect(seen.get('sum-2')?.metadata.labels).toMatchObject({
    'batch.kubernetes.io/job-name': 'sum',
    'batch.kubernetes.io/job-completion-index': '1',
  });
  expect(seen.get('agent-1')?.metadata.labels).toHaveProperty('controller-revision-hash');
});

test('creationTimestamp is only filled in for Pods that go through the scheduler and lack one', () => {
  const years = ['db-0', 'old', 'agent-1'].map((name) =>
    seen.get(name)?.metadata.creationTimestamp?.slice(0, 4),
  );
  expect(years).toEqual(['2026', '2020', undefined]);
});

test('a node’s conditions follow its taints, and it gets no age or version', () => {
  expect(nodes.map(({ status }) => status.conditions?.at(-1))).toEqual([
    { type: 'Ready', status: 'True' },
    { type: 'Ready', status: 'False' },
  ]);
  expect(nodes[0]?.status.capacity).toEqual(nodes[0]?.status.allocatable);
  expect(JSON.stringify(nodes)).not.toMatch(/Time|Version/);
});
