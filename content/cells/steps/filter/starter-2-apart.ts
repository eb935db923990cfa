// Starter: Two of an app per node
import type { NodeInfo, ReadonlyPod } from '#engine';
import { Status } from '#engine';

export const busyDay = true;
export function filter(pod: ReadonlyPod, node: NodeInfo) {
  const app = pod.metadata.labels?.['app'];
  const sameApp = node.pods.filter(
    ({ metadata }) => metadata.labels?.['app'] === app,
  );
  if (sameApp.length < 2) return undefined;
  return Status.unschedulable('node(s) had two of this app');
}
