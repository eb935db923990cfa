import { Cluster, display } from '#engine';

const securityContext = { readOnlyRootFilesystem: true };
const writable = ['/var/cache/nginx'];

const volumeMounts = writable.map((mountPath, index) => ({
  name: `folder-${index}`,
  mountPath,
}));
const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: {
    containers: [
      {
        name: 'web',
        image: 'nginx',
        securityContext,
        volumeMounts,
      },
    ],
    volumes: volumeMounts.map(({ name }) => ({
      name,
      emptyDir: {},
    })),
  },
});
await cluster.sleep('10s');
display((await cluster.kubectl('get pods')).stdout);
display((await cluster.kubectl('logs web --tail 1')).stdout);
