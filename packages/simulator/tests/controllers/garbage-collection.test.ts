/** Tests the garbage collector, which handles objects whose owner is deleted. */
import { expect, test } from 'vitest';
import { Cluster, type ConfigMap, type KubeObject } from '#engine';
import { controllerWrites, createClusterWith, get } from './test-cluster.ts';

const deployment = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: c, image: nginx}]}`;

/** Returns the resource of each object deleted from etcd, such as `pods`, in order. Omits Events. */
const deletions = (cluster: Cluster): string[] =>
  cluster.trace
    .ofKind('etcd.deleted')
    .map(({ data }) => data.key.split('/')[2] ?? '')
    .filter((folder) => folder !== 'events');

test('background deletion removes a Deployment, then its ReplicaSet, then the Pods', async () => {
  const cluster = await createClusterWith(deployment);
  await cluster.sleep('5s');
  const before = controllerWrites(cluster).length;
  await cluster.kubectl('delete deployment web');
  await cluster.sleep('10s');
  expect(deletions(cluster)).toEqual(['deployments', 'replicasets', 'pods', 'pods']);
  expect(
    controllerWrites(cluster)
      .slice(before)
      .map((write) => write.replace(/web-\w+(-\w+)?/, '…')),
  ).toEqual(['DELETE replicasets/… 200', 'DELETE pods/… 200', 'DELETE pods/… 200']);
});

test('foreground deletion removes the Pods first, and kubectl waits for it', async () => {
  const cluster = await createClusterWith(deployment);
  await cluster.sleep('5s');
  await cluster.kubectl('delete deployment web --cascade=foreground');
  expect(deletions(cluster)).toEqual(['pods', 'pods', 'replicasets', 'deployments']);
});

test('--cascade=orphan keeps the dependents, and removes their owner references', async () => {
  const cluster = await createClusterWith(deployment);
  await cluster.sleep('5s');
  await cluster.kubectl('delete deployment web --cascade=orphan');
  await cluster.sleep('10s');
  expect(deletions(cluster)).toEqual(['deployments']);
  const { stdout } = await cluster.kubectl('get replicasets,pods -o name');
  expect(stdout.split('\n')).toHaveLength(4);
  const [set = ''] = stdout.split('\n');
  const path = `/apis/apps/v1/namespaces/default/replicasets/${set.split('/')[1]}`;
  expect((await get<KubeObject>(cluster, path)).metadata.ownerReferences).toBeUndefined();
});

const owned = (name: string, ...owners: readonly KubeObject[]) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: {
    name,
    ownerReferences: owners.map(({ apiVersion, kind, metadata }) => ({
      ...{ apiVersion, kind, name: metadata.name ?? '', uid: metadata.uid ?? '', blockOwnerDeletion: true },
    })),
  },
});
const configMap = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });

test('an object whose owner has never existed is deleted', async () => {
  const cluster = new Cluster();
  await cluster.create(owned('lost', { ...configMap('nobody'), metadata: { name: 'nobody', uid: '1-2-3' } }));
  await cluster.sleep('1s');
  expect(deletions(cluster)).toEqual(['configmaps']);
});

test('an object with two owners stays until both are gone', async () => {
  const cluster = new Cluster();
  const [one, two] = [await cluster.create(configMap('one')), await cluster.create(configMap('two'))];
  await cluster.create(owned('shared', one, two));
  await cluster.kubectl('delete configmap one');
  await cluster.sleep('1s');
  const { metadata } = await get<KubeObject>(cluster, '/api/v1/namespaces/default/configmaps/shared');
  expect(metadata.ownerReferences?.map(({ name }) => name)).toEqual(['two']);
  await cluster.kubectl('delete configmap two');
  await cluster.sleep('1s');
  expect(deletions(cluster)).toHaveLength(3);
});

test('foreground deletion removes a Pod that has no dependents', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('run web --image nginx');
  await cluster.until({ pod: 'web', phase: 'Running' });
  await cluster.kubectl('delete pod web --cascade=foreground');
  expect(cluster.pod('web')).toBeUndefined();
});

test.each(['before', 'after'])(
  'a cross-namespace owner reference, created %s a valid one, gets only its own object deleted',
  async (order) => {
    const cluster = new Cluster();
    await cluster.kubectl('create namespace other');
    const kind = { apiVersion: 'v1', kind: 'ConfigMap' };
    const owner = await cluster.create({ ...kind, metadata: { name: 'owner' } } as ConfigMap);
    const ownerReferences = [{ ...kind, name: 'owner', uid: owner.metadata.uid ?? '' }];
    for (const namespace of order === 'before' ? ['other', 'default'] : ['default', 'other']) {
      await cluster.create({ ...kind, metadata: { name: 'child', namespace, ownerReferences } });
      await cluster.sleep('5s');
    }
    // A cluster-scoped object with a namespaced owner is never garbage-collected.
    await cluster.create({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: 'child', ownerReferences },
    });
    await cluster.kubectl('annotate configmap child seen=again');
    await cluster.sleep('5s');
    const exists = async (args: string) => (await cluster.kubectl(`get ${args}`)).exitCode === 0;
    expect([await exists('cm child'), await exists('cm child -n other'), await exists('ns child')]).toEqual([
      true,
      false,
      true,
    ]);
    expect((await cluster.kubectl('events -n other')).stdout).toMatch(
      /Warning +OwnerRefInvalidNamespace +ConfigMap\/child +ownerRef \[v1\/ConfigMap, namespace: other, name: owner, uid: .*\] does not exist in namespace "other"/,
    );
    await cluster.kubectl('delete configmap owner');
    await cluster.sleep('5s');
    expect([await exists('cm child'), await exists('ns child')]).toEqual([false, true]);
  },
);
