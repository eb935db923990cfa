import { Cluster, display } from '#engine';

const cluster = new Cluster();
const watch = await cluster.watch('/api/v1/pods', {
  fieldSelector: 'spec.nodeName=node-1',
});

await cluster.kubectl('run nginx --image nginx');
await cluster.sleep('2s');
display(watch);
