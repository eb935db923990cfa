import { Cluster, display } from '#engine';

const cluster = new Cluster();

// An empty selector matches all Pods.
const query = { fieldSelector: '' };
const watch = await cluster.watch('/api/v1/pods', query);

await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', settled: true });
await cluster.sleep('10ms'); // The last message is on its way.
display(watch);
