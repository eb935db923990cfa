import {
  Cluster,
  defaultNormalizeScore,
  display,
  type ScorePlugin,
} from '#engine';

const MIB = 1024 ** 2;
const MostMemory: ScorePlugin = {
  name: 'MostMemory',
  // Memory in MiB. That’s way over the limit of 100.
  score: (pod, node) =>
    Math.trunc(node.allocatable.memory / MIB),
  normalizeScore: (scores) => defaultNormalizeScore(scores),
};

const cluster = new Cluster({
  scheduler: { score: [{ plugin: MostMemory, weight: 2 }] },
});
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });
display(cluster.scores('nginx'));
