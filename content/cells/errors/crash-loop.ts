import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run web --image busybox -- false');
await cluster.sleep('5m');
display((await cluster.kubectl('get pods')).stdout);
