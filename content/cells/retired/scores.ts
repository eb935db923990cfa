import { Cluster, display, type ScorePlugin } from '#engine';

// The picture's sliders change these three lines.
const taintWeight = 3;
const fitWeight = 1;
const favoriteWeight = 0;

const Favorite: ScorePlugin = {
  name: 'Favorite',
  score: (pod, node) => (node.name === 'node-3' ? 100 : 0),
};
const favorite = { plugin: Favorite, weight: favoriteWeight };
const enabled = [
  { name: 'TaintToleration', weight: taintWeight },
  { name: 'NodeResourcesFit', weight: fitWeight },
];

const cluster = new Cluster({
  scheduler: {
    score: favoriteWeight > 0 ? [favorite] : [],
    config: { profiles: [{ plugins: { score: { enabled } } }] },
  },
});
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });
display(cluster.scores('nginx'));
