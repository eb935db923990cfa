import { Cluster, display } from '#engine';

const web = {
  name: 'web',
  image: 'busybox',
  command: ['sh', '-c', 'head -c 100m /dev/zero | tail'],
  resources: { limits: { memory: '64Mi' } },
};
const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { containers: [web] },
});
await cluster.sleep('5s');
display((await cluster.kubectl('get pods')).stdout);
