// Starter: Keep db on SSDs
// Replaces: plugin.ts
import { type AnyPlugin, Status } from '#engine';

export const plugin: AnyPlugin = {
  name: 'Yours',
  // Rules out slow disks, but only for db.
  filter(pod, node, state) {
    if (pod.metadata.labels?.['app'] !== 'db') return undefined;
    if (node.labels['disk'] === 'ssd') return undefined;
    return Status.unschedulable('node(s) had a slow disk');
  },
};
