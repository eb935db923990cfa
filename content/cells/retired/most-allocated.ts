import { Cluster, display } from '#engine';

const scoringStrategy = {
  type: 'MostAllocated',
  resources: [
    { name: 'cpu', weight: 1 },
    { name: 'memory', weight: 1 },
  ],
};
const pluginConfig = [
  { name: 'NodeResourcesFit', args: { scoringStrategy } },
];

const cluster = new Cluster({
  scheduler: { config: { profiles: [{ pluginConfig }] } },
});
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });
display(cluster.scores('nginx'));
