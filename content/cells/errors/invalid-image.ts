import { Cluster, display } from '#engine';

const web = { name: 'web', image: 'Nginx' };
const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { containers: [web] },
});
await cluster.sleep('5s');
display((await cluster.kubectl('get pods')).stdout);
