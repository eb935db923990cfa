// Starter: Save SSDs for db
// Replaces: figures.ts
import type { NodeInfo } from '#engine';

type Figure = (nodes: NodeInfo[]) => number;

// What else to count at the end of each day.
export const figures: Record<string, Figure> = {
  'db Pods on HDDs': (nodes) =>
    nodes
      .filter((node) => node.labels['disk'] !== 'ssd')
      .flatMap((node) => node.pods)
      .filter((pod) => pod.metadata.labels?.['app'] === 'db')
      .length,
};
