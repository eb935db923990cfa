import { Cluster, display } from '#engine';

const cluster = new Cluster({ nodes: 2 });
await cluster.kubectl(
  'create deployment web --image nginx --replicas 2',
);
await cluster.until({ time: '32s' });

// A "component" fault switches a machine or a program off.
// A "node" fault only cuts that node's network.
await cluster.setFaults([{ component: 'node-1' }]);
await cluster.sleep('6m');

display(await cluster.kubectl('get nodes'));
display(await cluster.kubectl('get pods'));
