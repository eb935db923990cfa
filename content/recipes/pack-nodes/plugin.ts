import type { AnyPlugin } from '#engine';

export const plugin: AnyPlugin = {
  name: 'Yours',
  score(pod, node, state) {
    const cpu =
      node.requested.milliCpu + state.podRequests.milliCpu;
    const share = cpu / node.allocatable.milliCpu;
    return Math.min(100, Math.round(100 * share));
  },
};

export const weight = 5;
