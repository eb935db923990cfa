import { Cluster, display } from '#engine';

const cluster = new Cluster();
const nginx = {
  name: 'nginx',
  image: 'nginx',
  readinessProbe: { httpGet: { path: '/', port: 80 } },
};
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { containers: [nginx] },
});
await cluster.until({ pod: 'web', condition: 'Ready' });

const page = '/usr/share/nginx/html/index.html';
await cluster.kubectl(`exec web -- rm ${page}`);
const watch = { interruptAfter: '45s' };
display((await cluster.kubectl('get pods -w', watch)).stdout);
