import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.proxy({ onRequest: () => 'drop' });
const run = await cluster.kubectl('run nginx --image nginx');
display(run.stdout + run.stderr);
display(cluster.pod('nginx') ? 'nginx exists.' : 'No Pod.');
await cluster.proxy(); // Removes the proxy.
