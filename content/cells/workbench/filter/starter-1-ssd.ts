// Starter: Keep db on SSDs
import type { NodeInfo, ReadonlyPod } from '#engine';
import { Status } from '#engine';

export function filter(pod: ReadonlyPod, node: NodeInfo) {
  if (pod.metadata.labels?.['app'] !== 'db') return undefined;
  if (node.labels['disk'] === 'ssd') return undefined;
  return Status.unschedulable('node(s) had a slow disk');
}

export const figures = {
  'db Pods on HDDs': (nodes: NodeInfo[]) =>
    nodes
      .filter((node) => node.labels['disk'] !== 'ssd')
      .flatMap((node) => node.pods)
      .filter((pod) => pod.metadata.labels?.['app'] === 'db')
      .length,
};
