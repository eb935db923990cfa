// Starter: Keep api away from db
// Replaces: figures.ts
import type { NodeInfo } from '#engine';

type Figure = (nodes: NodeInfo[]) => number;

const has = (node: NodeInfo, app: string) =>
  node.pods.some((pod) => pod.metadata.labels?.['app'] === app);

// What else to count at the end of each day.
export const figures: Record<string, Figure> = {
  'nodes with both apps': (nodes) =>
    nodes.filter((node) => has(node, 'api') && has(node, 'db'))
      .length,
};
