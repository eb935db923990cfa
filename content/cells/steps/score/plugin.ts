import type { AnyPlugin } from '#engine';

const favorite = 'none';
export const weight = 3;

export const plugin: AnyPlugin = {
  name: 'Yours',
  // Gives each node from 0 to 100 points. Try node.labels,
  // node.requested, state.podRequests or state.handle.nodes().
  score(pod, node, state) {
    return node.name === favorite ? 100 : 0;
  },
};
