import type { PluginFactory } from '#engine';

export const plugin: PluginFactory = {
  name: 'Yours',
  create() {
    let turn = 0;
    let next: string | undefined;
    return {
      // Runs once for each Pod, before score.
      preScore(pod, nodes) {
        next = nodes[turn++ % nodes.length]?.name;
      },
      score: (pod, node) => (node.name === next ? 100 : 0),
    };
  },
};

export const weight = 5;
