import type { PreEnqueuePlugin } from '#engine';
import { Cluster, display, Status } from '#engine';

const Approved: PreEnqueuePlugin = {
  name: 'Approved',
  preEnqueue(pod) {
    if (pod.metadata.labels?.approved) return undefined;
    return Status.unresolvable('not approved yet');
  },
};

const cluster = new Cluster({
  scheduler: { plugins: [{ plugin: Approved }] },
});
await cluster.kubectl('run one --image nginx -l approved=yes');
await cluster.kubectl('run two --image nginx');
await cluster.sleep('10s');
display((await cluster.kubectl('get pods')).stdout);
const cycles = cluster.trace.ofKind('cycle.started');
display(cycles.map(({ data }) => data.pod));
