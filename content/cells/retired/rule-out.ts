import { Cluster, display } from '#engine';

// The picture's controls change these three lines.
const isCordoned = false;
const disk: string = 'any';
const cpu: string = '0';

const cluster = new Cluster();
await cluster.kubectl('label node node-2 disk=ssd');
await cluster.kubectl('label node node-3 disk=hdd');
if (isCordoned) await cluster.kubectl('cordon node-1');

const resources = cpu === '0' ? {} : { requests: { cpu } };
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'nginx' },
  spec: {
    nodeSelector: disk === 'any' ? {} : { disk },
    containers: [{ name: 'nginx', image: 'nginx', resources }],
  },
});
await cluster.sleep('50ms');
display(cluster.scores('nginx'));
