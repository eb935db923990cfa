import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });

await cluster.stop('kubelet/node-1');
await cluster.sleep('1m');
display((await cluster.kubectl('get node node-1')).stdout);
display((await cluster.kubectl('get pods')).stdout);
