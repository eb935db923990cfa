import { Cluster, display } from '#engine';

const cluster = new Cluster({ etcd: { members: 3 } });
// In a quiet namespace, a Pod gets stuck earlier, in a read.
await cluster.kubectl('run web --image nginx');
await cluster.sleep('2s');

const stopped: string[] = ['etcd-3', 'etcd-2'];
const backAfter = 0; // Seconds. 0 is never.

for (const member of stopped) await cluster.stop(member);
const answer = cluster.kubectl('run nginx --image nginx');
if (stopped[0] && backAfter > 0) {
  await cluster.sleep(`${backAfter}s`);
  await cluster.start(stopped[0]);
}
display(await answer);

await cluster.sleep('4s');
display(cluster.pod('nginx') ? 'Stored.' : 'Not stored.');
