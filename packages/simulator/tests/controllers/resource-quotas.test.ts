/** Tests how the ResourceQuota controller counts usage, and frees it when objects are deleted. */
import { expect, test } from 'vitest';
import type { Cluster, ResourceQuota } from '#engine';
import { apply, controllerWrites, createClusterWith, get } from './test-cluster.ts';

const quota = (hard: string, spec = ''): string => `
apiVersion: v1
kind: ResourceQuota
metadata: {name: limit}
spec: {hard: {${hard}}${spec}}`;

const quotaStatus = async (cluster: Cluster): Promise<ResourceQuota['status']> =>
  (await get<ResourceQuota>(cluster, '/api/v1/namespaces/default/resourcequotas/limit')).status;

const pod = (name: string, resources: string, spec = ''): string => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}}
spec: {containers: [{name: c, image: nginx, resources: {${resources}}}]${spec}}`;

test('a new quota counts existing objects', async () => {
  const cluster = await createClusterWith(
    pod('a', 'requests: {cpu: 100m, memory: 64Mi}'),
    pod('b', 'requests: {cpu: "1"}, limits: {cpu: "2"}'),
    quota('requests.cpu: "2", limits.cpu: "4", requests.memory: 1Gi, pods: "5", services: "3", secrets: "1"'),
  );
  await cluster.sleep('1s');
  const hard = {
    'limits.cpu': '4',
    pods: '5',
    'requests.cpu': '2',
    'requests.memory': '1Gi',
    secrets: '1',
    services: '3',
  };
  const used = {
    'limits.cpu': '2',
    pods: '2',
    'requests.cpu': '1100m',
    'requests.memory': '64Mi',
    secrets: '0',
    services: '1',
  };
  expect(await quotaStatus(cluster)).toEqual({ hard, used });
  expect(controllerWrites(cluster)).toEqual(['PUT resourcequotas/limit/status 200']);
});

test('a full quota has room again when a Pod is deleted, or has ended', async () => {
  const cluster = await createClusterWith(quota('pods: "2"'));
  await cluster.sleep('1s');
  await cluster.kubectl('run a --image nginx');
  await cluster.kubectl('run b --image busybox --restart Never -- true');
  expect((await quotaStatus(cluster))?.used).toEqual({ pods: '2' });
  const refused = await cluster.kubectl('run c --image nginx');
  expect(refused.stderr).toBe(
    'Error from server (Forbidden): pods "c" is forbidden: exceeded quota: limit, requested: pods=1, used: pods=2, limited: pods=2\n',
  );
  await cluster.until({ pod: 'b', phase: 'Succeeded' });
  await cluster.sleep('1s');
  expect((await quotaStatus(cluster))?.used).toEqual({ pods: '1' });
  await cluster.kubectl('delete pod a');
  await cluster.sleep('1s');
  expect((await quotaStatus(cluster))?.used).toEqual({ pods: '0' });
});

test('objects of any kind can be counted', async () => {
  const cluster = await createClusterWith(quota('count/deployments.apps: "1", count/configmaps: "9"'));
  await cluster.sleep('1s');
  await cluster.kubectl('create deployment web --image nginx');
  expect((await quotaStatus(cluster))?.used).toEqual({
    'count/configmaps': '1',
    'count/deployments.apps': '1',
  });
  const refused = await cluster.kubectl('create deployment other --image nginx');
  expect(refused.stderr).toContain('exceeded quota: limit, requested: count/deployments.apps=1');
  await cluster.kubectl('delete deployment web');
  await cluster.sleep('1s');
  expect((await quotaStatus(cluster))?.used?.['count/deployments.apps']).toBe('0');
});

test('a quota counts only the Pods in its scope, and its status follows a changed limit', async () => {
  const cluster = await createClusterWith(
    pod('a', ''),
    pod('b', 'requests: {cpu: 100m}'),
    quota('pods: "5"', ', scopes: [BestEffort]'),
  );
  await cluster.sleep('1s');
  expect(await quotaStatus(cluster)).toEqual({ hard: { pods: '5' }, used: { pods: '1' } });
  await apply(cluster, quota('pods: "7"', ', scopes: [BestEffort]'));
  await cluster.sleep('1s');
  expect(await quotaStatus(cluster)).toEqual({ hard: { pods: '7' }, used: { pods: '1' } });
});
