import { Cluster, display } from '#engine';

const securityContext = { runAsUser: 101 };
const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: {
    securityContext,
    containers: [{ name: 'web', image: 'nginx' }],
  },
});
await cluster.sleep('10s');
display((await cluster.kubectl('logs web --tail 1')).stdout);
