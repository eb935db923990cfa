import type { PostFilterPlugin } from '#engine';
import { Cluster, display, Status } from '#engine';

const SaySorry: PostFilterPlugin = {
  name: 'SaySorry',
  postFilter(pod, nodes) {
    const checked = nodes.nodes.size;
    return Status.unschedulable(
      `sorry, nodes checked: ${checked}`,
    );
  },
};

const cluster = new Cluster({
  nodes: [
    { name: 'east', unschedulable: true },
    { name: 'west', unschedulable: true },
  ],
  scheduler: { plugins: [{ plugin: SaySorry }] },
});
await cluster.kubectl('run nginx --image nginx');
await cluster.sleep('1s');
display(cluster.scores('nginx'));
display((await cluster.kubectl('get events')).stdout);
