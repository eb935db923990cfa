import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: {
    volumes: [{ name: 'shop', configMap: { name: 'shop' } }],
    containers: [
      {
        name: 'web',
        image: 'nginx',
        volumeMounts: [{ name: 'shop', mountPath: '/shop' }],
      },
    ],
  },
});
await cluster.sleep('20s');
display((await cluster.kubectl('get pods')).stdout);
await cluster.kubectl('create configmap shop');
const created = cluster.now;
await cluster.until({ pod: 'web', phase: 'Running' });

const seconds = (micros: number) => (micros / 1e6).toFixed(1);
const times = cluster.trace
  .ofKind('request.sent')
  .filter(({ data }) => data.path.endsWith('/configmaps/shop'))
  .map(({ at }) => seconds(at));
const late = seconds(cluster.now - created);
console.log(`Attempts to mount shop: ${times.join(', ')} s`);
console.log(`web started ${late} s after shop was created.`);
