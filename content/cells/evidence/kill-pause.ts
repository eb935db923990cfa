import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });
display(`before: ${cluster.pod('nginx')?.status.podIP}`);

await cluster.ssh('node-1', 'pkill pause');
await cluster.sleep('5s');
display(`after:  ${cluster.pod('nginx')?.status.podIP}`);
display(await cluster.kubectl('get events'));
