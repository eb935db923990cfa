import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.stop('kube-apiserver');
display((await cluster.kubectl('get pods')).stderr);
