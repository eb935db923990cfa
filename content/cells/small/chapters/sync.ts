import {
  type Client,
  podPath,
} from '../../../../src/compact/client.ts';
import type { Runtime } from './runtime.ts';

/** Asks the runtime for whatever a node's Pods lack. */
export function syncPods(
  api: Client,
  node: string,
  runtime: Runtime,
): Promise<void> {
  const mine = `watch=true&fieldSelector=spec.nodeName=${node}`;

  // This runs for each of those Pods, whenever it changes.
  return api.watch(`/pods?${mine}`, async (pod, event) => {
    if (event === 'DELETED') return runtime.removePod(pod);
    // Tell the API server that the work has begun.
    if (event === 'ADDED')
      await api.send('PUT', `${podPath(pod)}/status`, {
        status: {
          phase: 'Pending',
          reason: 'ContainerCreating',
        },
      });

    if (!runtime.hasSandbox(pod)) runtime.runSandbox(pod);
    if (!runtime.hasImage(pod)) runtime.pullImage(pod);
    if (!runtime.hasContainer(pod))
      runtime.createContainer(pod);
  });
}
