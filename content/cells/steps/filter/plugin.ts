import { type AnyPlugin, Status } from '#engine';

export const plugin: AnyPlugin = {
  name: 'Yours',
  // Returns a Status to rule a node out.
  // Try node.pods, node.requested.milliCpu,
  // state.podRequests.milliCpu or state.handle.nodes().
  filter(pod, node, state) {
    if (node.labels['disk'] === 'broken')
      return Status.unschedulable('node(s) had a bad disk');
    return undefined;
  },
};
