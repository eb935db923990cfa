import { Cluster, display } from '#engine';
import { VolumeBinding } from '../../../packages/simulator/src/scheduler/plugins/volume-binding.ts';

const cluster = new Cluster({
  nodes: 2,
  scheduler: { plugins: [{ plugin: VolumeBinding }] },
});

// Claims of this class wait until a Pod needs them.
const storageClassName = 'local';
await cluster.create({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: storageClassName },
  provisioner: 'kubernetes.io/no-provisioner',
  volumeBindingMode: 'WaitForFirstConsumer',
});

// This is a local disk on node-2.
const storage = '1Gi';
const accessModes = ['ReadWriteOnce'];
const onNode2 = {
  key: 'kubernetes.io/hostname',
  operator: 'In',
  values: ['node-2'],
};
await cluster.create({
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { name: 'disk' },
  spec: {
    capacity: { storage },
    accessModes,
    storageClassName,
    local: { path: '/mnt/disk' },
    nodeAffinity: {
      required: {
        nodeSelectorTerms: [{ matchExpressions: [onNode2] }],
      },
    },
  },
});

await cluster.create({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data' },
  spec: {
    storageClassName,
    accessModes,
    resources: { requests: { storage } },
  },
});
const persistentVolumeClaim = { claimName: 'data' };
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'database' },
  spec: {
    volumes: [{ name: 'data', persistentVolumeClaim }],
    containers: [{ name: 'app', image: 'nginx' }],
  },
});
await cluster.until({ pod: 'database', phase: 'Running' });
display(cluster.scores('database'));

// The plugin has reserved the disk, and the volume controller
// has bound it.
const { body } = await cluster.request({
  method: 'GET',
  path: '/api/v1/persistentvolumes/disk',
});
display(body);
