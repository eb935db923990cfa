import { Cluster, display } from '#engine';
import { DynamicResources } from '../../../packages/simulator/src/scheduler/plugins/dynamic-resources.ts';

const cluster = new Cluster({
  nodes: 3,
  scheduler: { plugins: [{ plugin: DynamicResources }] },
});
// This Pod doesn't need a device, so the plugin skips it.
await cluster.kubectl('run web --image nginx');
await cluster.until({ pod: 'web', condition: 'PodScheduled' });
display(cluster.scores('web'));
