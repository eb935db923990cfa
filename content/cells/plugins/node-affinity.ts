import { Cluster, display } from '#engine';
import { NodeAffinity } from '../../../packages/simulator/src/scheduler/plugins/node-affinity.ts';

const cluster = new Cluster({
  nodes: [
    { name: 'a', labels: { zone: 'north', disk: 'hdd' } },
    { name: 'b', labels: { zone: 'north', disk: 'ssd' } },
    { name: 'c', labels: { zone: 'south', disk: 'ssd' } },
  ],
  scheduler: { plugins: [{ plugin: NodeAffinity }] },
});
const has = (key: string, value: string) => ({
  matchExpressions: [{ key, operator: 'In', values: [value] }],
});
const nodeAffinity = {
  requiredDuringSchedulingIgnoredDuringExecution: {
    nodeSelectorTerms: [has('zone', 'north')],
  },
  preferredDuringSchedulingIgnoredDuringExecution: [
    { weight: 10, preference: has('disk', 'ssd') },
  ],
};
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: {
    affinity: { nodeAffinity },
    containers: [{ name: 'app', image: 'nginx' }],
  },
});
await cluster.until({ pod: 'web', condition: 'PodScheduled' });
display(cluster.scores('web'));
