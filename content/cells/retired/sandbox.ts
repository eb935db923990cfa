import { Cluster, display } from '#engine';

// The picture's controls change these lines.
const hostNetwork = false;
const shareProcessNamespace = false;
const victim: string = '';

const containers = [{ name: 'nginx', image: 'nginx' }];
const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'nginx' },
  spec: { hostNetwork, shareProcessNamespace, containers },
});
await cluster.sleep('2s');

if (victim) {
  await cluster.ssh('node-1', `pkill ${victim}`);
  await cluster.sleep('5s');
}
display((await cluster.ssh('node-1', 'crictl pods')).stdout);
display(`address: ${cluster.pod('nginx')?.status.podIP}`);
