import { Cluster, display } from '#engine';
import { NodeUnschedulable } from '../../../packages/simulator/src/scheduler/plugins/node-unschedulable.ts';

const cluster = new Cluster({
  nodes: [
    { name: 'cordoned', unschedulable: true },
    { name: 'open' },
  ],
  scheduler: { plugins: [{ plugin: NodeUnschedulable }] },
});
await cluster.kubectl('run web --image nginx');
await cluster.until({ pod: 'web', condition: 'PodScheduled' });
display(cluster.scores('web'));
