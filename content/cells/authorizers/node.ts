import { Cluster, display } from '#engine';
import { Node } from '../../../packages/simulator/src/apiserver/authorizers/node.ts';

const cluster = new Cluster({ authorizers: [Node] });
await cluster.create({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'password' },
});

// No Pod on node-1 uses the Secret.
const kubelet =
  '--as system:node:node-1 --as-group system:nodes';
for (const what of ['node node-1', 'secret password']) {
  const command = `get ${what} ${kubelet}`;
  const { stdout, stderr } = await cluster.kubectl(command);
  display(stdout + stderr);
}
