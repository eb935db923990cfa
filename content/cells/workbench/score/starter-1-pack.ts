// Starter: Pack tightly
import type { NodeInfo, ReadonlyPod } from '#engine';

export function score(pod: ReadonlyPod, node: NodeInfo) {
  const used = node.requested.milliCpu;
  const share = used / node.allocatable.milliCpu;
  return Math.min(100, Math.round(100 * share));
}
