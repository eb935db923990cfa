import { Cluster, display, formatEvent } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
const condition = 'PodScheduled';
await cluster.until({ pod: 'nginx', condition });
await cluster.sleep('2ms');
for (const event of cluster.trace.ofStep(15))
  console.log(formatEvent(event));
const { spec, status } = cluster.pod('nginx') ?? {};
const scheduled = status?.conditions?.find(
  ({ type }) => type === condition,
);
display({ nodeName: spec?.nodeName, scheduled });
