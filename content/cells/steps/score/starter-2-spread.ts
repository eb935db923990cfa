// Starter: Spread over zones
import type { NodeInfo, ReadonlyPod } from '#engine';

declare function allNodes(): NodeInfo[];

export const busyDay = true;
export const yourWeight = 3;
export function score(pod: ReadonlyPod, node: NodeInfo) {
  const zone = 'topology.kubernetes.io/zone';
  const app = pod.metadata.labels?.['app'];
  const sameApp = allNodes()
    .filter(({ labels }) => labels[zone] === node.labels[zone])
    .flatMap(({ pods }) => pods)
    .filter(({ metadata }) => metadata.labels?.['app'] === app);
  return Math.round(100 / (1 + sameApp.length));
}
