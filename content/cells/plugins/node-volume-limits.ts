import { Cluster, display } from '#engine';
import { NodeVolumeLimits } from '../../../packages/simulator/src/scheduler/plugins/node-volume-limits.ts';

const cluster = new Cluster({
  nodes: [{ name: 'node-1' }, { name: 'node-2' }],
  scheduler: { plugins: [{ plugin: NodeVolumeLimits }] },
});

// The driver can attach one disk to node-1, and two to node-2.
const driver = 'disk.example.com';
const limits = { 'node-1': 1, 'node-2': 2 };
for (const [nodeID, count] of Object.entries(limits)) {
  await cluster.create({
    apiVersion: 'storage.k8s.io/v1',
    kind: 'CSINode',
    metadata: { name: nodeID },
    spec: {
      drivers: [
        { name: driver, nodeID, allocatable: { count } },
      ],
    },
  });
}

const storage = '1Gi';
const accessModes = ['ReadWriteOnce'];
for (const name of ['one', 'two', 'three']) {
  await cluster.create({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name },
    spec: {
      capacity: { storage },
      accessModes,
      claimRef: { namespace: 'default', name },
      csi: { driver, volumeHandle: name },
    },
  });
  await cluster.create({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name },
    spec: {
      volumeName: name,
      accessModes,
      resources: { requests: { storage } },
    },
  });
  const persistentVolumeClaim = { claimName: name };
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: {
      volumes: [{ name: 'data', persistentVolumeClaim }],
      containers: [{ name: 'app', image: 'nginx' }],
    },
  });
  await cluster.until({ pod: name, condition: 'PodScheduled' });
}
display(cluster.scores('two'), cluster.scores('three'));
