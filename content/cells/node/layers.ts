import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });
await cluster.kubectl('exec nginx -- touch /hello');
display(await cluster.layers('nginx'));
