import { Cluster, display } from '#engine';

const cluster = new Cluster({ etcd: { members: 3 } });
await cluster.etcd.slowDisk('etcd-3', '300ms');

await cluster.kubectl('run nginx --image nginx');
display(`kubectl took ${Math.round(cluster.now / 1000)} ms.`);
