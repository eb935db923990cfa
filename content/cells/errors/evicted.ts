import { Cluster, display } from '#engine';

const web = {
  name: 'web',
  image: 'nginx',
  volumeMounts: [{ name: 'data', mountPath: '/data' }],
};
const data = { name: 'data', emptyDir: { sizeLimit: '1Ki' } };
const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { containers: [web], volumes: [data] },
});
await cluster.until({ pod: 'web', phase: 'Running' });
const fill = 'head -c 2k /dev/zero > /data/big';
await cluster.kubectl(`exec web -- sh -c '${fill}'`);
await cluster.sleep('2m');
const warnings = 'get events --field-selector type=Warning';
display((await cluster.kubectl(warnings)).stdout);
