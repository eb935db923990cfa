// Starter: Prefer cheap nodes
import type { NodeInfo, ReadonlyPod } from '#engine';

export function score(pod: ReadonlyPod, node: NodeInfo) {
  const price = Number(node.labels['price'] ?? 10);
  return Math.max(0, Math.round(100 - 10 * price));
}
