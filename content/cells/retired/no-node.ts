import { Cluster, display } from '#engine';

const controlPlane = 'node-role.kubernetes.io/control-plane';
const cluster = new Cluster({
  nodes: [
    {
      name: 'control-plane',
      taints: [{ key: controlPlane, effect: 'NoSchedule' }],
    },
    { name: 'node-1', unschedulable: true }, // cordoned
    { name: 'node-2', labels: { disk: 'ssd' }, cpu: '1' },
    { name: 'node-3', labels: { disk: 'hdd' } },
  ],
});
const resources = { requests: { cpu: '1500m' } };
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'shop' },
  spec: {
    nodeSelector: { disk: 'ssd' },
    containers: [{ name: 'shop', image: 'nginx', resources }],
  },
});
await cluster.sleep('1s');
display((await cluster.kubectl('get events')).stdout);
