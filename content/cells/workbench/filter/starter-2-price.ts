// Starter: Avoid the costliest node
import type { NodeInfo, ReadonlyPod } from '#engine';
import { Status } from '#engine';

export function filter(pod: ReadonlyPod, node: NodeInfo) {
  if (Number(node.labels['price']) > 8)
    return Status.unschedulable('node(s) cost too much');
  return undefined;
}
