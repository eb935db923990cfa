// Starter: Keep db on SSDs
import type { NodeInfo, ReadonlyPod } from '#engine';
import { Status } from '#engine';

export const busyDay = true;
export function filter(pod: ReadonlyPod, node: NodeInfo) {
  if (pod.metadata.labels?.['app'] !== 'db') return undefined;
  if (node.labels['disk'] === 'ssd') return undefined;
  return Status.unschedulable('node(s) had a slow disk');
}
