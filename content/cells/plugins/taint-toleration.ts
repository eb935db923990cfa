import { Cluster, display } from '#engine';
import { TaintToleration } from '../../../packages/simulator/src/scheduler/plugins/taint-toleration.ts';

const spot = 'example.com/spot';
const broken = 'example.com/broken';
const cluster = new Cluster({
  nodes: [
    { name: 'plain' },
    {
      name: 'spot',
      taints: [{ key: spot, effect: 'PreferNoSchedule' }],
    },
    {
      name: 'broken',
      taints: [{ key: broken, effect: 'NoSchedule' }],
    },
  ],
  scheduler: { plugins: [{ plugin: TaintToleration }] },
});
await cluster.kubectl('run nginx --image nginx');
const condition = 'PodScheduled';
await cluster.until({ pod: 'nginx', condition });
display(cluster.scores('nginx'));
