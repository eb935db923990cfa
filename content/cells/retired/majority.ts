import { Cluster, display } from '#engine';

// The picture's controls change these settings.
const stopped: string[] = ['etcd-3'];
const backAfter: number = 0; // in seconds; 0 is never
const hasRecentPod: boolean = true;

const cluster = new Cluster({ etcd: { members: 3 } });
if (hasRecentPod) {
  await cluster.kubectl('run web --image nginx');
  await cluster.sleep('2s');
}
for (const member of stopped) await cluster.stop(member);

const command = cluster.kubectl('run nginx --image nginx');
if (stopped[0] && backAfter > 0) {
  await cluster.sleep(`${backAfter}s`);
  await cluster.start(stopped[0]);
}
const { stdout, stderr } = await command;
display(stdout + stderr);

await cluster.sleep('5s');
display(cluster.pod('nginx') ? 'Stored.' : 'Not stored.');
