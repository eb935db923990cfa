import type { NodeInfo, ReadonlyPod } from '#engine';
import { Cluster, display, Status } from '#engine';

// Listed in both places, a plugin goes before the others.
const first = { enabled: [{ name: 'Yours' }] };
const plugins = { multiPoint: first, filter: first };
const cluster = new Cluster({
  scheduler: {
    plugins: [{ plugin: { name: 'Yours', filter } }],
    config: { profiles: [{ plugins }] },
  },
});
await cluster.kubectl('label node node-2 disk=ssd');
await cluster.kubectl('label node node-3 disk=hdd');

const isCordoned = true;
const disk = 'ssd'; // Empty: any disk
const cpu = '1500m';

// Your plugin goes first. A Status rules the node out.
function filter(pod: ReadonlyPod, node: NodeInfo) {
  if (node.labels['disk'] !== 'floppy') return undefined;
  return Status.unschedulable('node(s) had a slow disk');
}

if (isCordoned) await cluster.kubectl('cordon node-1');
const resources = { requests: { cpu } };
const spec = disk ? { nodeSelector: { disk } } : {};
await cluster.run('nginx', { image: 'nginx', resources }, spec);

await cluster.sleep('50ms');
display(cluster.scores('nginx'));
