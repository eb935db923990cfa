// Starter: Avoid the costliest node
// Replaces: plugin.ts
import { type AnyPlugin, Status } from '#engine';

export const plugin: AnyPlugin = {
  name: 'Yours',
  // Rules out each node that costs more than $8.
  filter(pod, node, state) {
    if (Number(node.labels['price']) > 8)
      return Status.unschedulable('node(s) cost too much');
    return undefined;
  },
};
