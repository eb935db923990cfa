import type { AnyPlugin } from '#engine';

// Gives each node from 0 to 100 points.
export const plugin: AnyPlugin = {
  name: 'Favorite',
  score: (pod, node) => (node.name === 'node-3' ? 100 : 0),
};

export const weight = 5;
