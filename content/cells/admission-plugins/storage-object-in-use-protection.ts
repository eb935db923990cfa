import { Cluster, display } from '#engine';
import { StorageObjectInUseProtection } from '../../../packages/simulator/src/apiserver/admission/on-demand/storage-object-in-use-protection.ts';

const cluster = new Cluster({
  admission: { plugins: [StorageObjectInUseProtection] },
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
display(claim.metadata);
