import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.sleep('5s');
display(await cluster.versions('nginx'));
