import { Cluster, display } from '#engine';
import * as yours from './score/plugin.ts';
import { plugin } from './score/plugin.ts';

// plugin.ts doesn't have to export a weight.
const { weight = 3 } = { ...yours };
const plugins = [{ plugin, weight }];

const taint = { name: 'TaintToleration', weight: 3 };
const room = { name: 'NodeResourcesFit', weight: 1 };
const enabled = [taint, room];
const config = {
  profiles: [{ plugins: { score: { enabled } } }],
};
const cluster = new Cluster({
  scheduler: { plugins, config },
  nodeLabels: {
    'node-2': { disk: 'ssd' },
    'node-3': { disk: 'hdd' },
  },
});

await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', settled: true });
if (cluster.pod('nginx')) display(cluster.scores('nginx').why);
