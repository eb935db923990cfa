import { Cluster, display } from '#engine';

// The list has the images that node-1 starts out with.
const cluster = new Cluster({ images: { 'node-1': [] } });

await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', settled: true });

display(await cluster.ssh('node-1', 'crictl images'));
display(await cluster.kubectl('get pods'));

// If the pull has failed, give the kubelet time to try again.
if (cluster.pod('nginx')?.status.phase === 'Pending')
  await cluster.sleep('100s');
