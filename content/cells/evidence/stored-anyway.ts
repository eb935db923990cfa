import { Cluster, display } from '#engine';

const cluster = new Cluster({ etcd: { members: 3 } });
await cluster.kubectl('run web --image nginx');
await cluster.sleep('2s');

await cluster.stop('etcd-2');
await cluster.stop('etcd-3');
const run = await cluster.kubectl('run nginx --image nginx');
display(run.stdout + run.stderr);
// The Pod web is still running.
display((await cluster.ssh('node-1', 'ps -ef')).stdout);

await cluster.start('etcd-2');
await cluster.sleep('5s');
const get = await cluster.kubectl('get pod nginx');
display(get.stdout + get.stderr);
