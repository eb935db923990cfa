import { Cluster, display } from '#engine';
import { ImageLocality } from '../../../packages/simulator/src/scheduler/plugins/image-locality.ts';

const cluster = new Cluster({
  nodes: [
    { name: 'empty' },
    { name: 'prepared', images: ['golang'] },
  ],
  scheduler: { plugins: [{ plugin: ImageLocality }] },
});
// The plugin compares full names, so `golang` wouldn't match.
await cluster.kubectl(
  'run web --image docker.io/library/golang',
);
await cluster.until({ pod: 'web', condition: 'PodScheduled' });
display(cluster.scores('web'));
