import type { NodeInfo, ReadonlyPod } from '#engine';
import { Cluster, display } from '#engine';

const taintWeight = 3;
const roomWeight = 1;
const yourWeight = 1;
const favorite = 'none';

// Your plugin gives each node from 0 to 100 points.
function score(pod: ReadonlyPod, node: NodeInfo) {
  if (node.name === favorite) return 100;
  return 0;
}

const yours = { name: 'Yours', score };
const enabled = [
  { name: 'TaintToleration', weight: taintWeight },
  { name: 'NodeResourcesFit', weight: roomWeight },
];
const cluster = new Cluster({
  scheduler: {
    score: [{ plugin: yours, weight: yourWeight }],
    config: { profiles: [{ plugins: { score: { enabled } } }] },
  },
});
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });
display(cluster.scores('nginx'));
