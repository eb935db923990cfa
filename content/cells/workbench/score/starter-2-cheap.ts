// Starter: Prefer cheap nodes
// Replaces: plugin.ts
import type { AnyPlugin } from '#engine';

export const plugin: AnyPlugin = {
  name: 'Yours',
  // The cheaper a node is, the more points it gets.
  score(pod, node, state) {
    const price = Number(node.labels['price'] ?? 10);
    return Math.max(0, Math.round(100 - 10 * price));
  },
};

export const weight = 3;
