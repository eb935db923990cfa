/** Tests Pods that need something the node lacks, such as a CSI driver, and the errors that they get. */
import { expect, test } from 'vitest';
import type { Cluster } from '#engine';
import { createClusterWith, eventsAbout } from '../controllers/test-cluster.ts';

const pod = (spec: string, container = ''): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {${spec}, containers: [{name: web, image: nginx, ${container}}]}}`;
const mounting = (source: string): string =>
  pod(
    `nodeName: node-1, volumes: [{name: data, ${source}}]`,
    'volumeMounts: [{name: data, mountPath: /data}]',
  );
const size = 'accessModes: [ReadWriteOnce], storageClassName: manual';
const claiming = (source: string): string[] => [
  `{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {${size}, capacity: {storage: 1Gi}, ${source}}}`,
  `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {${size}, resources: {requests: {storage: 1Gi}}}}`,
  mounting('persistentVolumeClaim: {claimName: data}'),
];
const runtimeClass = (handler: string): string[] => [
  `{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: special}, handler: ${handler}}`,
  pod('runtimeClassName: special'),
];
const local = claiming(
  'local: {path: /mnt/ssd}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}]}}',
);

async function statusAfter(cluster: Cluster, span: '20s' | '40s'): Promise<string | undefined> {
  await cluster.sleep(span);
  return (await cluster.kubectl('get pod web --no-headers')).stdout.split(/ +/)[2];
}

test.each([
  ['driver name keys.example.com not found', [mounting('csi: {driver: keys.example.com}')]],
  ['driver name disk.example.com not found', claiming('csi: {driver: disk.example.com, volumeHandle: a}')],
  ['driver name pd.csi.storage.gke.io not found', [mounting('gcePersistentDisk: {pdName: a}')]],
  ["doesn't simulate nfs volumes", [mounting('nfs: {server: nfs.example.com, path: /}')]],
  ["doesn't simulate nfs volumes", claiming('nfs: {server: nfs.example.com, path: /}')],
  ['/mnt/ssd is not a directory', claiming('hostPath: {path: /mnt/ssd, type: Directory}')],
  ['unknown storage medium "SSD"', [mounting('emptyDir: {medium: SSD}')]],
  ['there is no hugePages request', [mounting('emptyDir: {medium: HugePages}')]],
  ['no runtime for "runsc" is configured', runtimeClass('runsc')],
  ['is too long (64 characters', [pod(`hostname: ${'a'.repeat(50)}, subdomain: b, setHostnameAsFQDN: true`)]],
  [
    "doesn't simulate DRA drivers",
    [pod('nodeName: node-1, resourceClaims: [{name: a, resourceClaimName: a}]')],
  ],
])('a Pod stays in ContainerCreating with the Event: %s', async (message, manifests) => {
  const cluster = await createClusterWith(...manifests);
  expect(await statusAfter(cluster, '20s')).toBe('ContainerCreating');
  expect(eventsAbout(cluster, 'Pod').join('\n')).toContain(message);
});

test('a Pod runs if its RuntimeClass has the handler runc', async () => {
  expect(await statusAfter(await createClusterWith(...runtimeClass('runc')), '20s')).toBe('Running');
});

test('a Pod with a local volume waits until the volume’s path exists', async () => {
  const cluster = await createClusterWith(...local);
  expect(await statusAfter(cluster, '20s')).toBe('ContainerCreating');
  expect(eventsAbout(cluster, 'Pod').join('\n')).toContain('path "/mnt/ssd" does not exist');
  await cluster.ssh('node-1', 'mkdir -p /mnt/ssd');
  expect(await statusAfter(cluster, '40s')).toBe('Running');
});

test("the kubelet rejects huge pages of a size that the node doesn't have", async () => {
  const resources = 'resources: {limits: {memory: 1Gi, hugepages-32Mi: 64Mi}}';
  expect(await statusAfter(await createClusterWith(pod('nodeName: node-1', resources)), '20s')).toBe(
    'OutOfhugepages-32Mi',
  );
});
