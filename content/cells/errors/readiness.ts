import { Cluster, display } from '#engine';

const web = {
  name: 'web',
  image: 'nginx',
  readinessProbe: { httpGet: { path: '/health', port: 80 } },
};
const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { containers: [web] },
});
await cluster.sleep('45s');
display((await cluster.kubectl('get pods')).stdout);
const warnings = 'get events --field-selector type=Warning';
display((await cluster.kubectl(warnings)).stdout);
