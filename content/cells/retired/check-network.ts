import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });

const folder = '/run/cni-ipam-state/kindnet';
display((await cluster.ssh('node-1', `ls ${folder}/*`)).stdout);
display(
  (await cluster.checkNetwork('nginx')) ?? 'CHECK passed',
);
