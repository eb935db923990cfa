import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });

const patches = cluster.trace
  .ofKind('request.sent')
  .filter(({ data }) => data.method === 'PATCH');
display(patches[1]?.data.body);
