import { Cluster, display } from '#engine';

const cluster = new Cluster({ etcd: { members: 3 } });
await cluster.stop('etcd-3');

const run = await cluster.kubectl('run nginx --image nginx');
display(run.stdout + run.stderr);
