import { Cluster, display } from '#engine';

const cluster = new Cluster({ nodes: 2 });
for (const nodeName of ['node-1', 'node-2'])
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `on-${nodeName}` },
    spec: {
      nodeName,
      containers: [{ name: 'web', image: 'nginx' }],
    },
  });
await cluster.sleep('3s');

await cluster.ssh('node-1', 'ip route show 10.244.2.0/24');
display((await cluster.ssh('node-1', 'ip route')).stdout);
const curl = 'exec on-node-1 -- curl -sSI -m 5 10.244.2.2';
const { stdout, stderr } = await cluster.kubectl(curl);
display((stdout || stderr).split(/\r?\n/)[0]);
