import { Cluster, display } from '#engine';
import { NodeDeclaredFeatures } from '../../../packages/simulator/src/scheduler/plugins/node-declared-features.ts';

const cluster = new Cluster({
  nodes: 3,
  scheduler: { plugins: [{ plugin: NodeDeclaredFeatures }] },
});
// This Pod doesn't need any features, so every node passes.
await cluster.kubectl('run web --image nginx');
await cluster.until({ pod: 'web', condition: 'PodScheduled' });
display(cluster.scores('web'));
