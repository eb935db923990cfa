import { Cluster, display } from '#engine';
import { DefaultStorageClass } from '../../../packages/simulator/src/apiserver/admission/on-demand/default-storage-class.ts';

const cluster = new Cluster({
  admission: { plugins: [DefaultStorageClass] },
});
const isDefault = 'storageclass.kubernetes.io/is-default-class';
await cluster.create({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: {
    name: 'fast',
    annotations: { [isDefault]: 'true' },
  },
  provisioner: 'example.com/disk',
});
const claim = await cluster.create({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data' },
  spec: {
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '1Gi' } },
  },
});
display(claim.spec);
