/**
 * Tests that the cluster keeps working after a huge replica count, or when a controller's role is deleted.
 */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { apply } from './test-cluster.ts';

const podCount = async (cluster: Cluster): Promise<number> =>
  (await cluster.kubectl('get pods -o name')).stdout.split('\n').length - 1;

const template = `{metadata: {labels: {app: web}}, spec: {restartPolicy: POLICY, schedulerName: none, containers: [{name: web, image: nginx}]}}`;
const many = 2_000_000_000;
const replicated = (kind: string, more = ''): string =>
  `{apiVersion: apps/v1, kind: ${kind}, metadata: {name: web}, spec: {${more} replicas: ${many}, selector: {matchLabels: {app: web}}, template: ${template.replace('POLICY', 'Always')}}}`;

test.each([
  ['Deployment', replicated('Deployment')],
  ['StatefulSet', replicated('StatefulSet', 'podManagementPolicy: Parallel,')],
  [
    'Job',
    `{apiVersion: batch/v1, kind: Job, metadata: {name: web}, spec: {parallelism: ${many}, template: ${template.replace('POLICY', 'Never')}}}`,
  ],
])('the controller of a huge %s sends a burst of 30 requests, and then 20 a second', async (_, manifest) => {
  const cluster = new Cluster();
  await apply(cluster, manifest);
  await cluster.sleep('5s');
  // Up to 25 of the requests are Events.
  expect(await podCount(cluster)).toBeGreaterThanOrEqual(100);
  expect(await podCount(cluster)).toBeLessThanOrEqual(130);
});

test('a huge OrderedReady StatefulSet creates only one Pod while that Pod is pending', async () => {
  const cluster = new Cluster();
  await apply(cluster, replicated('StatefulSet'));
  await cluster.sleep('5s');
  expect(await podCount(cluster)).toBe(1);
});

test('a huge Deployment can be scaled back down', { tags: ['slow'] }, async () => {
  const cluster = new Cluster();
  await apply(cluster, replicated('Deployment'));
  await cluster.sleep('1s');
  await cluster.kubectl('scale deployment web --replicas=2');
  await cluster.sleep('60s');
  expect(await podCount(cluster)).toBe(2);
});

test.each(['system:kube-controller-manager', 'system:controller:replicaset-controller'])(
  'without the role %s, a Deployment waits until the role is back',
  async (role) => {
    const cluster = new Cluster();
    const { stdout } = await cluster.kubectl(`get clusterrole ${role} -o json`);
    await cluster.kubectl(`delete clusterrole ${role}`);
    await cluster.kubectl('create deployment web --image nginx');
    await cluster.sleep('5s');
    expect(await podCount(cluster)).toBe(0);
    expect(cluster.trace.ofKind('response.sent').some(({ data }) => data.status === 403)).toBe(true);
    await cluster.kubectl('create -f -', { stdin: stdout });
    await cluster.sleep('40s');
    expect(await podCount(cluster)).toBe(1);
  },
);
