import { Cluster, display } from '#engine';

const cluster = new Cluster();
const withoutNode = await cluster.watch('/api/v1/pods', {
  fieldSelector: 'spec.nodeName=',
});
const onNode1 = await cluster.watch('/api/v1/pods', {
  fieldSelector: 'spec.nodeName=node-1',
});
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });
await cluster.sleep('10ms');
display(withoutNode, onNode1);
