// Starter: One db per zone
// Replaces: figures.ts
import type { NodeInfo } from '#engine';

type Figure = (nodes: NodeInfo[]) => number;

// What else to count at the end of each day.
export const figures: Record<string, Figure> = {
  'zones without db': (nodes) => {
    const zone = (node: NodeInfo) =>
      node.labels['topology.kubernetes.io/zone'];
    const zones = new Set(nodes.map(zone));
    for (const node of nodes)
      for (const pod of node.pods)
        if (pod.metadata.labels?.['app'] === 'db')
          zones.delete(zone(node));
    return zones.size;
  },
};
