import { Cluster, display } from '#engine';
import { NodeName } from '../../../packages/simulator/src/scheduler/plugins/node-name.ts';

const cluster = new Cluster({
  nodes: 3,
  scheduler: { plugins: [{ plugin: NodeName }] },
});
// A Pod with a nodeName never reaches the scheduler. This Pod
// doesn't have one, so every node passes.
await cluster.kubectl('run web --image nginx');
await cluster.until({ pod: 'web', condition: 'PodScheduled' });
display(cluster.scores('web'));
