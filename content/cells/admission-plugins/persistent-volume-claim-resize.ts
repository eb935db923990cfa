import { Cluster, display } from '#engine';
import { PersistentVolumeClaimResize } from '../../../packages/simulator/src/apiserver/admission/on-demand/persistent-volume-claim-resize.ts';

const cluster = new Cluster({
  admission: { plugins: [PersistentVolumeClaimResize] },
});
await cluster.create({
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { name: 'disk' },
  spec: {
    accessModes: ['ReadWriteOnce'],
    capacity: { storage: '1Gi' },
    hostPath: { path: '/data' },
  },
});
await cluster.create({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data' },
  spec: {
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '1Gi' } },
    storageClassName: '',
  },
});
await cluster.sleep('5s');
const resources = { requests: { storage: '2Gi' } };
const patch = JSON.stringify({ spec: { resources } });
display(await cluster.kubectl(`patch pvc data -p '${patch}'`));
