import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run web --image nginx');
await cluster.until({ pod: 'web', phase: 'Running' });
await cluster.stop('node-1');
await cluster.kubectl('delete pod web --wait=false');
await cluster.sleep('2m');
display((await cluster.kubectl('get pods')).stdout);
