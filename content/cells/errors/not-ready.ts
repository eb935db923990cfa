import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.stop('kubelet/node-1');
await cluster.sleep('1m');
display((await cluster.kubectl('get nodes')).stdout);
