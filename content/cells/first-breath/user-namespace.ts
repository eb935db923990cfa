import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'box' },
  spec: {
    hostUsers: true,
    containers: [
      { name: 'box', image: 'busybox', args: ['sleep', '1h'] },
    ],
  },
});
await cluster.until({ pod: 'box', phase: 'Running' });

display('In the container:');
display((await cluster.kubectl('exec box -- ps')).stdout);
display('On the node:');
display((await cluster.ssh('node-1', 'ps -ef')).stdout);
