import { Cluster, display } from '#engine';
import { NodeResourcesBalancedAllocation } from '../../../packages/simulator/src/scheduler/plugins/node-resources-balanced-allocation.ts';

const cluster = new Cluster({
  nodes: [
    { name: 'even', cpu: '4', memory: '8Gi' },
    { name: 'much-memory', cpu: '4', memory: '64Gi' },
    { name: 'much-cpu', cpu: '32', memory: '8Gi' },
  ],
  scheduler: {
    plugins: [{ plugin: NodeResourcesBalancedAllocation }],
  },
});
const resources = { requests: { cpu: '2', memory: '4Gi' } };
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: {
    containers: [{ name: 'app', image: 'nginx', resources }],
  },
});
await cluster.until({ pod: 'web', condition: 'PodScheduled' });
display(cluster.scores('web'));
