import {
  type Client,
  podPath,
} from '../../../../src/compact/client.ts';
import type { Runtime } from './runtime.ts';

/** Keeps a node's containers running, and reports on them. */
export function keepRunning(
  api: Client,
  runtime: Runtime,
): Promise<void> {
  // This runs for each container, whenever it changes.
  return runtime.watch(async ({ pod, state, restarts }) => {
    async function report(status: object): Promise<void> {
      await api.send('PUT', `${podPath(pod)}/status`, {
        status: { phase: 'Running', restarts, ...status },
      });
    }

    if (state === 'created') runtime.startContainer(pod);
    if (state === 'running') await report({});
    if (state === 'exited') {
      await report({ reason: 'Error' });
      // A restart is a new container in the same sandbox.
      runtime.createContainer(pod);
    }
  });
}
