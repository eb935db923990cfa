/** Tests the order in which a StatefulSet creates, replaces and deletes Pods and PersistentVolumeClaims. */
import { expect, test } from 'vitest';
import type { Cluster, PersistentVolumeClaim, Pod, StatefulSet } from '#engine';
import { apply, createClusterWith, eventsAbout, get, list } from './test-cluster.ts';

const statefulSet = ({ image = 'nginx', replicas = 3, spec = '' } = {}): string => `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  serviceName: web
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: c, image: "${image}"}]}
${spec}`;

const claims = `  volumeClaimTemplates:
  - metadata: {name: www}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`;

/** Lists the Pods' changes in order, such as `+web-0` (created), `web-0 ready` and `-web-0` (deleted). */
function podHistory(cluster: Cluster): string[] {
  const ready = new Set<string>();
  return cluster.trace.ofKind('etcd.put', 'etcd.deleted').flatMap((event) => {
    const [, , folder, , name = ''] = event.data.key.split('/');
    if (folder !== 'pods') return [];
    if (event.kind === 'etcd.deleted') {
      ready.delete(name);
      return [`-${name}`];
    }
    if (event.data.version === 1) return [`+${name}`];
    const { conditions } = (event.data.value as Pod).status;
    if (ready.has(name) || !conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'))
      return [];
    ready.add(name);
    return [`${name} ready`];
  });
}
const web = (cluster: Cluster): Promise<StatefulSet> =>
  get<StatefulSet>(cluster, '/apis/apps/v1/namespaces/default/statefulsets/web');

test('a StatefulSet starts its Pods one at a time, and scales down in reverse order', async () => {
  const cluster = await createClusterWith(statefulSet());
  await cluster.sleep('10s');
  await apply(cluster, statefulSet({ replicas: 1 }));
  await cluster.sleep('10s');
  expect(podHistory(cluster)).toEqual([
    ...['+web-0', 'web-0 ready', '+web-1', 'web-1 ready', '+web-2', 'web-2 ready'],
    ...['-web-2', '-web-1'],
  ]);
  expect((await web(cluster)).status).toMatchObject({ replicas: 1, readyReplicas: 1, availableReplicas: 1 });
  expect(eventsAbout(cluster, 'StatefulSet')).toContain(
    'SuccessfulDelete: Delete Pod web-2 in StatefulSet web successful',
  );
});

test('podManagementPolicy Parallel creates all Pods at once', async () => {
  const cluster = await createClusterWith(statefulSet({ spec: '  podManagementPolicy: Parallel' }));
  await cluster.sleep('10s');
  expect(podHistory(cluster).slice(0, 3)).toEqual(['+web-0', '+web-1', '+web-2']);
});

test('an update replaces the Pods from the last to the first, and stops at the partition', async () => {
  const cluster = await createClusterWith(statefulSet());
  await cluster.sleep('10s');
  const before = podHistory(cluster).length;
  const spec = '  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}';
  await apply(cluster, statefulSet({ image: 'nginx:1.27', spec }));
  await cluster.sleep('20s');
  expect(podHistory(cluster).slice(before)).toEqual([
    ...['-web-2', '+web-2', 'web-2 ready'],
    ...['-web-1', '+web-1', 'web-1 ready'],
  ]);
  const { status } = await web(cluster);
  expect(status).toMatchObject({ currentReplicas: 1, updatedReplicas: 2 });
  expect(status?.currentRevision).not.toBe(status?.updateRevision);
  await cluster.kubectl('delete pod web-0');
  await cluster.sleep('10s');
  expect(cluster.pod('web-0')?.spec.containers[0]?.image).toBe('nginx');
});

test('a recreated Pod has the same name, host name and revision', async () => {
  const cluster = await createClusterWith(statefulSet({ replicas: 1 }));
  await cluster.sleep('5s');
  const before = cluster.pod('web-0');
  await cluster.kubectl('delete pod web-0');
  await cluster.sleep('5s');
  const after = cluster.pod('web-0');
  expect(after?.metadata.uid).not.toBe(before?.metadata.uid);
  expect(after?.spec).toMatchObject({ hostname: 'web-0', subdomain: 'web' });
  expect(after?.metadata.labels).toEqual({
    app: 'web',
    'apps.kubernetes.io/pod-index': '0',
    'controller-revision-hash': (await web(cluster)).status?.currentRevision,
    'statefulset.kubernetes.io/pod-name': 'web-0',
  });
});

test('a claim is created before its Pod, and outlives the StatefulSet', async () => {
  const cluster = await createClusterWith(statefulSet({ spec: claims }));
  await cluster.sleep('5s');
  const [claim] = await list<PersistentVolumeClaim>(cluster, '/api/v1/persistentvolumeclaims');
  expect(claim?.metadata).toMatchObject({ name: 'www-web-0', labels: { app: 'web' } });
  expect(cluster.pod('web-0')?.spec.volumes?.[0]).toEqual({
    name: 'www',
    persistentVolumeClaim: { claimName: 'www-web-0' },
  });
  expect(eventsAbout(cluster, 'StatefulSet').slice(0, 2)).toEqual([
    'SuccessfulCreate: Create Claim www-web-0 Pod web-0 in StatefulSet web success',
    'SuccessfulCreate: Create Pod web-0 in StatefulSet web successful',
  ]);
  await cluster.kubectl('delete statefulset web');
  await cluster.sleep('40s');
  expect(cluster.pod('web-0')).toBeUndefined();
  expect(await list(cluster, '/api/v1/persistentvolumeclaims')).not.toEqual([]);
});

test('with whenDeleted: Delete, the claims are deleted with the StatefulSet', async () => {
  const policy = '  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}';
  const parallel = '  podManagementPolicy: Parallel';
  const cluster = await createClusterWith(
    statefulSet({ replicas: 2, spec: `${claims}\n${policy}\n${parallel}` }),
  );
  await cluster.sleep('10s');
  const [claim] = await list<PersistentVolumeClaim>(cluster, '/api/v1/persistentvolumeclaims');
  expect(claim?.metadata.ownerReferences?.map(({ kind }) => kind)).toEqual(['StatefulSet']);
  await cluster.kubectl('delete statefulset web');
  await cluster.sleep('60s');
  expect(await list(cluster, '/api/v1/persistentvolumeclaims')).toEqual([]);
});

test('kubectl rollout status gives up on a stuck StatefulSet after 11 minutes', async () => {
  const cluster = await createClusterWith(statefulSet({ image: 'nginx:no-such-tag' }));
  const { exitCode, stderr } = await cluster.kubectl('rollout status statefulset web');
  expect({ exitCode, stderr }).toEqual({
    exitCode: 1,
    stderr:
      "error: still waiting after 11 minutes: statefulsets/web isn't rolled out. To go on waiting, type the command again.\n",
  });
});
