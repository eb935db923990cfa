// Starter: Pack tightly
// Replaces: plugin.ts
import type { AnyPlugin } from '#engine';

export const plugin: AnyPlugin = {
  name: 'Yours',
  // The fuller a node is, the more points it gets.
  score(pod, node, state) {
    const used = node.requested.milliCpu;
    const share = used / node.allocatable.milliCpu;
    return Math.min(100, Math.round(100 * share));
  },
};

export const weight = 3;
