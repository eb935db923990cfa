import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('create configmap shop');
await cluster.kubectl('get configmap shop -o yaml > old.yaml');
await cluster.kubectl('label configmap shop team=web');
display((await cluster.kubectl('replace -f old.yaml')).stderr);
