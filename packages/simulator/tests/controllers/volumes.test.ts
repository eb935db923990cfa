/** Tests how PersistentVolumes are provisioned, bound to PersistentVolumeClaims, and reclaimed. */
import { expect, test } from 'vitest';
import type { Cluster, PersistentVolume, PersistentVolumeClaim } from '#engine';
import { apply, controllerWrites, createClusterWith, eventsAbout, get, patch } from './test-cluster.ts';

const volume = (name: string, { size = '1Gi', modes = 'ReadWriteOnce', spec = '' } = {}): string => `
apiVersion: v1
kind: PersistentVolume
metadata: {name: ${name}}
spec: {capacity: {storage: ${size}}, accessModes: [${modes}], storageClassName: manual, hostPath: {path: /data}${spec}}`;

const claim = ({ name = 'claim', storageClass = 'manual', spec = '' } = {}): string => `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ${name}}
spec: {storageClassName: ${storageClass}, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}${spec}}`;

const storageClass = (provisioner: string, mode = 'Immediate'): string => `
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: fast}
provisioner: ${provisioner}
volumeBindingMode: ${mode}`;

const claimOf = (cluster: Cluster, name = 'claim'): Promise<PersistentVolumeClaim> =>
  get(cluster, `/api/v1/namespaces/default/persistentvolumeclaims/${name}`);
const volumeOf = (cluster: Cluster, name = 'disk'): Promise<PersistentVolume> =>
  get(cluster, `/api/v1/persistentvolumes/${name}`);

test('binding a claim updates the volume and its status, and then the claim and its status', async () => {
  const cluster = await createClusterWith(volume('disk'));
  await cluster.sleep('1s');
  expect((await volumeOf(cluster)).status?.phase).toBe('Available');
  const before = controllerWrites(cluster).length;
  await apply(cluster, claim());
  await cluster.sleep('1s');
  expect(controllerWrites(cluster).slice(before)).toEqual([
    'PUT /api/v1/persistentvolumes/disk 200',
    'PUT /api/v1/persistentvolumes/disk/status 200',
    'PUT persistentvolumeclaims/claim 200',
    'PUT persistentvolumeclaims/claim/status 200',
  ]);
  const { metadata, spec, status } = await claimOf(cluster);
  expect(metadata.annotations).toMatchObject({
    'pv.kubernetes.io/bind-completed': 'yes',
    'pv.kubernetes.io/bound-by-controller': 'yes',
  });
  expect(spec?.volumeName).toBe('disk');
  expect(status).toEqual({ phase: 'Bound', accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' } });
  expect((await volumeOf(cluster)).spec?.claimRef).toMatchObject({ name: 'claim', uid: metadata.uid });
});

test('a claim binds the smallest volume that fits, among those with the fewest access modes', async () => {
  const cluster = await createClusterWith(
    volume('tiny', { size: '500Mi' }),
    volume('shared', { modes: 'ReadWriteOnce, ReadWriteMany' }),
    volume('large', { size: '10Gi' }),
    volume('small', { size: '2Gi' }),
  );
  await cluster.sleep('1s');
  await apply(cluster, claim());
  await cluster.sleep('1s');
  expect((await claimOf(cluster)).spec?.volumeName).toBe('small');
});

test('a pending claim is bound within 15 seconds after a matching volume is created', async () => {
  const cluster = await createClusterWith(claim());
  await cluster.sleep('1s');
  expect(eventsAbout(cluster, 'PersistentVolumeClaim')).toEqual([
    'ProvisioningFailed: storageclass.storage.k8s.io "manual" not found',
  ]);
  await apply(cluster, volume('disk'));
  await cluster.sleep('15s');
  expect((await claimOf(cluster)).status?.phase).toBe('Bound');
});

test('a claim stays Pending if the volume that it names is too small', async () => {
  const cluster = await createClusterWith(
    volume('disk', { size: '500Mi' }),
    claim({ spec: ', volumeName: disk' }),
  );
  await cluster.sleep('1s');
  expect((await claimOf(cluster)).status?.phase).toBe('Pending');
  expect(eventsAbout(cluster, 'PersistentVolumeClaim')).toEqual([
    'VolumeMismatch: Cannot bind to requested volume "disk": requested PV is too small',
  ]);
});

test.each([
  ['Retain', 'Released', []],
  ['Recycle', 'Available', ['VolumeRecycled: Volume recycled']],
  [
    'Delete',
    'Failed',
    ['VolumeFailedDelete: host_path deleter only supports /tmp/.+ but received provided /data'],
  ],
])(
  'with the reclaim policy %s, a volume whose claim is deleted becomes %s',
  async (policy, phase, events) => {
    const cluster = await createClusterWith(volume('disk'), claim());
    await cluster.kubectl(`patch pv disk -p '{"spec":{"persistentVolumeReclaimPolicy":"${policy}"}}'`);
    await cluster.sleep('15s');
    await cluster.kubectl('delete pvc claim');
    await cluster.sleep('1s');
    expect((await volumeOf(cluster)).status?.phase).toBe(phase);
    expect(eventsAbout(cluster, 'PersistentVolume')).toEqual(events);
  },
);

test('a claim becomes Lost when its volume is deleted', async () => {
  const cluster = await createClusterWith(volume('disk'), claim());
  await cluster.sleep('15s');
  await cluster.kubectl('delete pv disk --wait=false');
  // Remove the finalizer, which would keep the volume until its claim is deleted.
  await patch(cluster, '/api/v1/persistentvolumes/disk', { metadata: { finalizers: null } });
  await cluster.sleep('1s');
  expect((await claimOf(cluster)).status).toEqual({ phase: 'Lost' });
  expect(eventsAbout(cluster, 'PersistentVolumeClaim')).toContain(
    'ClaimLost: Bound claim has lost its PersistentVolume. Data on the volume is lost!',
  );
});

test('an Immediate StorageClass provisions a volume at once, and deletes it with its claim', async () => {
  const cluster = await createClusterWith(storageClass('ebs.csi.aws.com'), claim({ storageClass: 'fast' }));
  await cluster.sleep('1s');
  const { metadata, spec, status } = await claimOf(cluster);
  expect(status?.phase).toBe('Bound');
  expect(spec?.volumeName).toBe(`pvc-${metadata.uid}`);
  const { spec: created } = await volumeOf(cluster, spec?.volumeName);
  expect(created?.csi).toEqual({ driver: 'ebs.csi.aws.com', volumeHandle: spec?.volumeName });
  await cluster.kubectl('delete pvc claim');
  await cluster.sleep('1s');
  expect((await cluster.kubectl('get pv')).stderr).toBe('No resources found\n');
});

test('a claim stays Pending if its StorageClass has no provisioner', async () => {
  const cluster = await createClusterWith(
    storageClass('kubernetes.io/no-provisioner'),
    claim({ storageClass: 'fast' }),
  );
  await cluster.sleep('20s');
  expect((await claimOf(cluster)).status?.phase).toBe('Pending');
  expect(eventsAbout(cluster, 'PersistentVolumeClaim')).toEqual([
    'ProvisioningFailed: no volume plugin matched name: kubernetes.io/no-provisioner',
  ]);
});

test("with WaitForFirstConsumer, the volume is created where the scheduler puts the claim's first Pod", async () => {
  const cluster = await createClusterWith(
    storageClass('rancher.io/local-path', 'WaitForFirstConsumer'),
    claim({ storageClass: 'fast' }),
  );
  await cluster.sleep('20s');
  expect((await claimOf(cluster)).status?.phase).toBe('Pending');
  expect(eventsAbout(cluster, 'PersistentVolumeClaim')).toEqual([
    'WaitForFirstConsumer: waiting for first consumer to be created before binding',
  ]);
  await apply(
    cluster,
    `
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers: [{name: c, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: claim}}]`,
  );
  await cluster.until({ pod: 'web', phase: 'Running' });
  const { spec } = await volumeOf(cluster, (await claimOf(cluster)).spec?.volumeName);
  expect(spec?.nodeAffinity?.required?.nodeSelectorTerms[0]?.matchExpressions?.[0]?.values).toEqual([
    cluster.pod('web')?.spec.nodeName,
  ]);
});

test("a StatefulSet's claims get the default StorageClass", async () => {
  const cluster = await createClusterWith(`
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  serviceName: web
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: c, image: nginx, volumeMounts: [{name: www, mountPath: /www}]}]}
  volumeClaimTemplates:
  - metadata: {name: www}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`);
  await cluster.until({ pod: 'web-0', condition: 'Ready' });
  await cluster.sleep('5s');
  expect(cluster.pod('web-1')?.status.phase).toBe('Running');
  expect((await claimOf(cluster, 'www-web-1')).spec?.storageClassName).toBe('standard');
});

test('a claim can grow if its class allows that', async () => {
  const expandable = `${storageClass('ebs.csi.aws.com')}\nallowVolumeExpansion: true`;
  const cluster = await createClusterWith(expandable, claim({ storageClass: 'fast' }));
  await cluster.sleep('1s');
  await patch(cluster, '/api/v1/namespaces/default/persistentvolumeclaims/claim', {
    spec: { resources: { requests: { storage: '5Gi' } } },
  });
  await cluster.sleep('1s');
  const { spec, status } = await claimOf(cluster);
  expect(status?.capacity).toEqual({ storage: '5Gi' });
  expect((await volumeOf(cluster, spec?.volumeName)).spec?.capacity).toEqual({ storage: '5Gi' });
});

test('a deleted claim stays while a Pod uses it, and a deleted volume while it’s bound', async () => {
  const cluster = await createClusterWith(
    volume('disk'),
    claim({ name: 'data' }),
    `
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers: [{name: web, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]`,
  );
  await cluster.sleep('10s');
  await cluster.kubectl('delete pv disk --wait=false');
  expect((await cluster.kubectl('delete pvc data')).stderr).toContain(
    'persistentvolumeclaims/data is still used by a Pod.',
  );
  expect((await cluster.kubectl('get pv,pvc --no-headers')).stdout).toMatch(
    /disk .*Terminating .*\n.*data +Terminating /s,
  );
  expect((await cluster.kubectl('describe pvc data')).stdout).toContain('[kubernetes.io/pvc-protection]\n');
  await cluster.kubectl('delete pod web');
  await cluster.sleep('1s');
  expect((await cluster.kubectl('get pv,pvc')).stderr).toBe('No resources found\n');
  expect(controllerWrites(cluster).slice(-3)).toEqual([
    'PUT persistentvolumeclaims/data 200',
    'PUT /api/v1/persistentvolumes/disk/status 200',
    'PUT /api/v1/persistentvolumes/disk 200',
  ]);
});
