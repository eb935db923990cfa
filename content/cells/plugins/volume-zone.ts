import { Cluster, display } from '#engine';
import { VolumeZone } from '../../../packages/simulator/src/scheduler/plugins/volume-zone.ts';

const zone = 'topology.kubernetes.io/zone';
const cluster = new Cluster({
  nodes: [
    { name: 'north', labels: { [zone]: 'north' } },
    { name: 'south', labels: { [zone]: 'south' } },
  ],
  scheduler: { plugins: [{ plugin: VolumeZone }] },
});

// Only a label says that this disk is in the south zone.
const storage = '1Gi';
const accessModes = ['ReadWriteOnce'];
await cluster.create({
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { name: 'disk', labels: { [zone]: 'south' } },
  spec: {
    capacity: { storage },
    accessModes,
    claimRef: { namespace: 'default', name: 'data' },
    csi: { driver: 'disk.example.com', volumeHandle: 'disk' },
  },
});
await cluster.create({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data' },
  spec: {
    volumeName: 'disk',
    accessModes,
    resources: { requests: { storage } },
  },
});
const persistentVolumeClaim = { claimName: 'data' };
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: {
    volumes: [{ name: 'data', persistentVolumeClaim }],
    containers: [{ name: 'app', image: 'nginx' }],
  },
});
await cluster.until({ pod: 'web', condition: 'PodScheduled' });
display(cluster.scores('web'));
