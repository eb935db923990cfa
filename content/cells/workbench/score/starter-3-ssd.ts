// Starter: Save SSDs for db
import type { NodeInfo, ReadonlyPod } from '#engine';

export function score(pod: ReadonlyPod, node: NodeInfo) {
  const isDb = pod.metadata.labels?.['app'] === 'db';
  const isSsd = node.labels['disk'] === 'ssd';
  return isDb === isSsd ? 100 : 0;
}

export const figures = {
  'db Pods on HDDs': (nodes: NodeInfo[]) =>
    nodes
      .filter((node) => node.labels['disk'] !== 'ssd')
      .flatMap((node) => node.pods)
      .filter((pod) => pod.metadata.labels?.['app'] === 'db')
      .length,
};
