// Starter: Skip the small nodes
// Replaces: plugin.ts
import { type AnyPlugin, Status } from '#engine';

export const plugin: AnyPlugin = {
  name: 'Yours',
  // Rules out each node with fewer than 6 CPUs.
  filter(pod, node, state) {
    if (node.allocatable.milliCpu < 6000)
      return Status.unschedulable('node(s) were too small');
    return undefined;
  },
};
