import { Cluster, display } from '#engine';
import { VolumeRestrictions } from '../../../packages/simulator/src/scheduler/plugins/volume-restrictions.ts';

const cluster = new Cluster({
  nodes: 2,
  scheduler: { plugins: [{ plugin: VolumeRestrictions }] },
});
// Two Pods on the same node can't both write to this disk.
const gcePersistentDisk = { pdName: 'disk-1' };
for (const name of ['one', 'two']) {
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: {
      volumes: [{ name: 'data', gcePersistentDisk }],
      containers: [{ name: 'app', image: 'nginx' }],
    },
  });
  await cluster.until({ pod: name, condition: 'PodScheduled' });
}
display(cluster.scores('two'));
