import { Cluster, display } from '#engine';

const cluster = new Cluster({ nodes: 2 });
await cluster.kubectl(
  'create deployment web --image nginx --replicas 2',
);
await cluster.until({ time: '32s' });

// Break node-1, and wait. An empty list would repair it.
await cluster.setFaults([{ component: 'node-1' }]);
await cluster.sleep('6m');

display(await cluster.kubectl('get nodes'));
display(await cluster.kubectl('get pods'));
