import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });

// node-2 has one CPU. Would it win if it had eight?
const change = { node: 'node-2', allocatable: { cpu: '8' } };
display(await cluster.whatIf('nginx', change));
