import { Cluster, display } from '#engine';
import * as yours from './filter/plugin.ts';
import { plugin } from './filter/plugin.ts';

// plugin.ts doesn't have to export a weight.
const { weight = 1 } = { ...yours };
const plugins = [{ plugin, weight }];
const cluster = new Cluster({ scheduler: { plugins } });

await cluster.kubectl('label node node-2 disk=ssd');
await cluster.kubectl('label node node-3 disk=hdd');
await cluster.kubectl('apply -f pod.yaml');
await cluster.sleep('100ms'); // The scheduler is done.
if (cluster.pod('nginx')) {
  const { nodes, winner, why } = cluster.scores('nginx');
  for (const { node, refusal } of nodes)
    display(`${node}: ${refusal ? refusal.reasons : 'passes'}`);
  if (!winner) display(why);
}
